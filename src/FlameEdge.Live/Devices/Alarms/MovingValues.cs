using FlameEdge.Live.Detecting;
using FlameEdge.Parameters;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Decides from the windows of an alarm whether a value has come to rest at a new level.</summary>
internal static class MovingValues
{
    private const int Parts = 3;

    // A machine that idles for most of a day shows its wear only in its highest windows.
    private const double AtWork = 0.85;

    // A value that settles moves less in each part. A step counts as going on if it has this share of the one before.
    private const double GoingOn = 0.6;
    private const double TimesError = 3;

    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    /// <summary>How far the history must reach back, besides the alarm.</summary>
    public static TimeSpan Reach => Parts * s_day;

    /// <summary>True if a value outside its usual range still moves away from it.</summary>
    /// <param name="alarm">The windows of the alarm, the oldest first.</param>
    /// <param name="all">All windows of the last days, the oldest first.</param>
    public static bool MovesAway(UsualRange range, IReadOnlyList<HistoryRow> alarm, IReadOnlyList<HistoryRow> all)
    {
        var side = range.Is > range.High ? 1 : -1;
        var numbers = NumbersOf(alarm.Where(row => alarm[^1].Time - row.Time <= s_day), range.Value, side);
        if (numbers.Length < 2 * Parts || !(range.Is > range.High || range.Is < range.Low))
        {
            return false;
        }

        var third = numbers.Length / Parts;
        var days = all.ToLookup(row => (int)((all[^1].Time - row.Time) / s_day));
        return HasJumped(numbers, range.High - range.Low)
            || Rises(numbers[..third], numbers[third..^third], numbers[^third..], 0.5)
            || Rises(
                NumbersOf(days[2], range.Value, side),
                NumbersOf(days[1], range.Value, side),
                NumbersOf(days[0], range.Value, side),
                AtWork
            );
    }

    /// <summary>The mean of a value in these windows; null if they lack it.</summary>
    public static double? LevelOf(IReadOnlyList<HistoryRow> rows, int value) =>
        NumbersOf(rows, value, 1) is [_, ..] numbers ? numbers.Average() : null;

    // A second fault has begun late in the alarm.
    private static bool HasJumped(double[] numbers, double usualWidth)
    {
        var earlier = numbers[..(numbers.Length * 2 / Parts)];
        return numbers[^1] - earlier.Max() > Math.Max(usualWidth, earlier.Max() - earlier.Min());
    }

    private static bool Rises(double[] first, double[] second, double[] third, double part)
    {
        if (first.Length < 2 || second.Length < 2 || third.Length < 2)
        {
            return false;
        }

        var noise = At([.. third.Zip(third.Skip(1), static (one, next) => Math.Abs(next - one))], 0.5);
        var least = Math.Max(SensorStep.Near(At(third, part)), TimesError * noise / Math.Sqrt(third.Length));
        var before = At(second, part) - At(first, part);
        var last = At(third, part) - At(second, part);

        // A single step after a chance rise is no trend.
        return Math.Min(before, last) > least && last >= GoingOn * before && Parts * before >= last;
    }

    private static double At(double[] numbers, double part) => Quantiles.At<double>([.. numbers.Order()], part);

    private static double[] NumbersOf(IEnumerable<HistoryRow> rows, int value, int side) =>
        [
            .. rows.Where(row => value >= 0 && value < row.Values.Length)
                .Select(row => (double)side * row.Values[value])
                .Where(double.IsFinite),
        ];
}
