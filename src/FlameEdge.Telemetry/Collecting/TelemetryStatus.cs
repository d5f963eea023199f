namespace FlameEdge.Hosting.Telemetry;

/// <summary>The collection statistics of a dataset.</summary>
/// <param name="Name">The dataset.</param>
/// <param name="Rows">The number of rows that the agent holds.</param>
/// <param name="RowsByClass">The number of rows by class, or under the names of the measured values.</param>
/// <param name="Windows">Windows since the start, whether labelled and kept or not.</param>
/// <param name="Messages">Messages since the start.</param>
/// <param name="Dropped">Messages and windows since the start that were not used, by reason, such as <c>malformed</c>.</param>
/// <param name="Gaps">Windows that were discarded because messages were missing.</param>
internal sealed record TelemetryStatus(
    string Name,
    int Rows,
    IReadOnlyDictionary<string, int> RowsByClass,
    long Windows,
    long Messages,
    IReadOnlyDictionary<string, long> Dropped,
    long Gaps
)
{
    /// <summary>True if the dataset has a source of labels, so that jobs can learn from it.</summary>
    public bool IsLearnable { get; init; } = true;

    /// <summary>Why its messages are not read or mostly dropped, or its rows not stored; null without such a fault.</summary>
    internal string? Fault { get; init; }

    /// <summary>Why devices are dropped; null while all have a place.</summary>
    internal string? Overflow { get; init; }

    /// <summary>The share of its recent messages that were lost, from 0 to 100.</summary>
    internal int DroppedPercent { get; init; }

    /// <summary>Describes the progress towards the first window or row; null if the dataset is not waiting for time or samples.</summary>
    internal string? Waiting { get; init; }

    /// <summary>The counts of <see cref="Dropped"/> by reason and field, such as <c>malformed temperature</c>.</summary>
    public IReadOnlyDictionary<string, long> DroppedByField { get; init; } = new Dictionary<string, long>(StringComparer.Ordinal);

    /// <summary>Rows that are set aside, because they do not fit the settings.</summary>
    internal int SetAside { get; init; }

    /// <summary>True if the rows hold raw samples.</summary>
    internal bool IsRaw { get; init; }

    /// <summary><c>images</c> or <c>wav</c>; null for other formats.</summary>
    internal string? Format { get; init; }
}
