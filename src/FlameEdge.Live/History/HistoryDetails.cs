namespace FlameEdge.Live.History;

/// <summary>What a reply has beside its rows.</summary>
/// <param name="Days">For how many days the agent stores hourly figures.</param>
/// <param name="Usual">The usual ranges of each row, or null for a row without them, as while the device learns.</param>
internal sealed record HistoryDetails(int Days, IReadOnlyList<ValueRanges?> Usual)
{
    /// <summary>The hours that each row stands for; null if the rows are windows.</summary>
    public int? Hours { get; init; }

    /// <summary>The changes of the states that the device sends.</summary>
    public IReadOnlyList<LiveStateChange> Changes { get; init; } = [];

    /// <summary>The false alarms that the device remembers, whatever the period is.</summary>
    public IReadOnlyList<LiveFalseAlarm> FalseAlarms { get; init; } = [];

    /// <summary>The names and units of the fields. A device's state has only those of the few values that it shows.</summary>
    public IReadOnlyList<KeyValuePair<string, LiveField>> Shown { get; init; } = [];
}
