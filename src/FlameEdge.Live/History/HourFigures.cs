using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>A device's values in one hour, or in several. NaN marks a value that was always missing.</summary>
/// <param name="Hour">The number of the first hour since 1970.</param>
/// <param name="Means">The mean of each value.</param>
/// <param name="Extremes">The lowest and the highest of each value.</param>
/// <param name="Usual">The ranges that hold those of all modes that the device was in.</param>
internal sealed record HourFigures(long Hour, float[] Means, ValueRanges Extremes, ValueRanges Usual)
{
    /// <summary>The hours of a day. Days begin at midnight UTC.</summary>
    public const int PerDay = 24;

    private const int Seconds = 3600;

    /// <summary>The number of the hour that has this time.</summary>
    public static long HourOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / Seconds;

    /// <summary>The start of an hour.</summary>
    public static DateTimeOffset StartOf(long hour) => DateTimeOffset.FromUnixTimeSeconds(hour * Seconds);

    /// <summary>The figures of each hour that has rows. The rows must be ordered by time.</summary>
    /// <param name="present">How many of the values are of present fields. Only these have usual ranges.</param>
    public static IEnumerable<HourFigures> Of(IReadOnlyList<HistoryRow> rows, OperatingMode[] modes, int present) =>
        from hour in rows.GroupBy(static row => HourOf(row.Time))
        let spread = RowSum.Of([.. hour])
        let usual = UsualBands.Of(
            modes,
            [.. hour.Select(row => row.Values.Length > present ? row with { Values = row.Values[..present] } : row)]
        )
        select new HourFigures(hour.Key, spread.Means, new(spread.Lows, spread.Highs), ValueRanges.Around(usual, present));

    /// <summary>Joins the figures of each stretch of so many hours. Each hour has the same weight.</summary>
    public static IEnumerable<HourFigures> InSteps(IEnumerable<HourFigures> hours, int step) =>
        from all in hours.GroupBy(one => one.Hour / step * step)
        let spread = RowSum.Of([.. all.Select(static one => one.ToRow())])
        let usual = ValueRanges.Around(all.Select(static one => one.Usual), spread.Means.Length)
        select new HourFigures(all.Key, spread.Means, new(spread.Lows, spread.Highs), usual);

    /// <summary>The figures as a row at the start of their hour.</summary>
    public HistoryRow ToRow() =>
        new(StartOf(Hour), Means, IsUnusual: false) { Spread = new(Extremes.Lows, Means, Extremes.Highs, Count: 1) };
}
