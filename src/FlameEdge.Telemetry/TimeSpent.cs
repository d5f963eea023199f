namespace FlameEdge.Telemetry;

/// <summary>Rounded times for the figures of a dataset.</summary>
internal static class TimeSpent
{
    /// <summary>Formats a duration, such as <c>40 s</c>, <c>90 min</c> or <c>6.5 h</c>.</summary>
    public static string Text(double seconds) =>
        seconds switch
        {
            < 120 => FormattableString.Invariant($"{seconds:0.#} s"),
            < 7200 => FormattableString.Invariant($"{seconds / 60:0} min"),
            _ => FormattableString.Invariant($"{seconds / 3600:0.#} h"),
        };
}
