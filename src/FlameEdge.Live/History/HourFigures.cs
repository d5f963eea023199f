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
    public static IEnumerable<HourFigures> Of(IReadOnlyList<HistoryRow> rows, OperatingMode[] modes) =>
        rows.Zip(UsualBands.Of(modes, rows))
            .GroupBy(static row => HourOf(row.First.Time))
            .Select(static hour =>
                Join(
                    hour.Key,
                    [.. hour.Select(static row => row.First.Values)],
                    hour.Select(static row => new ValueRanges(row.First.Values, row.First.Values)),
                    hour.Select(static row => row.Second)
                )
            );

    /// <summary>Joins the figures of each stretch of so many hours. Each hour has the same weight.</summary>
    public static IEnumerable<HourFigures> InSteps(IEnumerable<HourFigures> hours, int step) =>
        hours
            .GroupBy(one => one.Hour / step * step)
            .Select(static all =>
                Join(
                    all.Key,
                    [.. all.Select(static one => one.Means)],
                    all.Select(static one => one.Extremes),
                    all.Select(static one => one.Usual)
                )
            );

    private static HourFigures Join(long hour, float[][] rows, IEnumerable<ValueRanges> extremes, IEnumerable<ValueRanges?> usual)
    {
        var means = new float[rows[0].Length];
        for (var value = 0; value < means.Length; value++)
        {
            var sum = 0.0;
            var count = 0;
            foreach (var row in rows)
            {
                if (value < row.Length && float.IsFinite(row[value]))
                {
                    sum += row[value];
                    count++;
                }
            }

            means[value] = (float)(sum / count);
        }

        return new(hour, means, ValueRanges.Around(extremes, means.Length), ValueRanges.Around(usual, means.Length));
    }
}
