namespace FlameEdge.Live.Detecting;

/// <summary>A value that a check finds unusual.</summary>
/// <param name="Check">The check.</param>
/// <param name="Value">The value's name.</param>
/// <param name="Is">The current value.</param>
/// <param name="Low">The lowest number that is usual for this check now.</param>
/// <param name="High">The highest number that is usual for this check now.</param>
internal sealed record Finding(Check Check, string Value, double Is, double Low, double High)
{
    /// <summary>A lower number raises an alarm; null for a check without such a limit.</summary>
    public double? AlarmBelow { get; init; }

    /// <summary>A higher number raises an alarm; null for a check without such a limit.</summary>
    public double? AlarmAbove { get; init; }

    /// <summary>What the other values, the last hour or the time of day predict.</summary>
    public double? Expected { get; init; }

    /// <summary>
    /// The values from which the prediction was made, the most important first. <c>IsPeers</c> marks a median of the peers.
    /// </summary>
    public IReadOnlyList<(string Value, bool IsPeers)> From { get; init; } = [];

    /// <summary>The day of the week, for <see cref="Check.Week"/>.</summary>
    public DayOfWeek Day { get; init; }

    /// <summary>How long the value has not changed, and the longest such time of the last weeks.</summary>
    public (TimeSpan Lasted, TimeSpan Longest) Stillness { get; init; }
}
