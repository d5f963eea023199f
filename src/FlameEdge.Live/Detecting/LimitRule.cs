using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting;

/// <summary>Finds a check's limit, so that a day's highest score exceeds it only at the configured rate of false alarms.</summary>
/// <remarks>Consecutive windows are strongly correlated, so they are not independent samples. Days are much less correlated.</remarks>
/// <param name="Part">The check's share of the allowed false alarms.</param>
/// <param name="AssumedSpread">The scale of the days' logarithms that is assumed until there are enough days.</param>
/// <param name="AssumedDays">For how many days that assumption counts.</param>
/// <param name="Caution">The fraction by which the limit is raised after one day. It fades with the number of days.</param>
/// <param name="Tail">How much more often very high scores come than the distribution predicts.</param>
/// <seealso href="https://en.wikipedia.org/wiki/Gumbel_distribution">The distribution of highest values</seealso>
internal sealed record LimitRule(double Part, double AssumedSpread, int AssumedDays, double Caution, double Tail)
{
    /// <summary>The number of recent days that count for a limit.</summary>
    public const int MaxDays = 28;

    /// <summary>The days of a week.</summary>
    public const int DaysOfWeek = 7;

    /// <summary>A cap on scores, far beyond every limit.</summary>
    public const double MaxScore = 1e6;

    /// <summary>For <see cref="Check.Range"/>.</summary>
    public static readonly LimitRule Range = new(Part: 1, AssumedSpread: 0.5, AssumedDays: 4, Caution: 0, Tail: 1);

    /// <summary>For <see cref="Check.Relation"/>.</summary>
    public static readonly LimitRule Relation = new(Part: 1.0 / 3, AssumedSpread: 0.3, AssumedDays: 16, Caution: 1, Tail: 0);

    /// <summary>For <see cref="Check.Record"/> and <see cref="Check.Clock"/>.</summary>
    public static readonly LimitRule Band = new(Part: 1.0 / 3, AssumedSpread: 0.2, AssumedDays: 16, Caution: 1, Tail: 1) { Least = 1.3 };

    /// <summary>For <see cref="Check.Jump"/>. Changes vary more from day to day than levels do.</summary>
    public static readonly LimitRule Jump = Band with { Least = 1.8 };

    /// <summary>For <see cref="Check.Far"/>, whose scores are deviations. At one false alarm a week it is 1.5 times the median.</summary>
    public static readonly LimitRule Far = new(Part: 1.0 / 3, AssumedSpread: 0.15, AssumedDays: 1000, Caution: 0, Tail: 1)
    {
        Least = 10,
        CountsFirstDay = false,
    };

    private const double LowPart = 0.1;

    // The start of the tail, in units of the distribution's scale. A day lies beyond it about once a month.
    private const double TailStart = 3;

    /// <summary>
    /// The lowest limit. One odd day widens a band for weeks, and the low scores of that time must not set the limit after it.
    /// </summary>
    public double Least { get; init; } = 1;

    /// <summary>True if the first day, which has no scores, counts as a day with the score 1.</summary>
    public bool CountsFirstDay { get; init; } = true;

    /// <summary>The limit.</summary>
    /// <param name="days">Natural logarithms of the last days' highest scores; at least one.</param>
    /// <param name="allDays">How many days the check has seen.</param>
    /// <param name="falseAlarmsPerWeek">The allowed rate of false alarms.</param>
    public double Of(IReadOnlyList<double> days, int allDays, double falseAlarmsPerWeek)
    {
        // The fit uses the median and the 10th percentile. Days with faults are among the highest, and would raise the limit.
        double[] sorted = [.. days.Order()];
        var middle = Quantiles.At<double>(sorted, 0.5);
        var seen = (middle - Quantiles.At<double>(sorted, LowPart)) / (Gumbel(0.5) - Gumbel(LowPart));
        var spread = ((seen * (days.Count - 1)) + (AssumedSpread * AssumedDays)) / (days.Count - 1 + AssumedDays);
        var distance = Gumbel(1 - (Part * falseAlarmsPerWeek / DaysOfWeek)) - Gumbel(0.5);
        var beyond = Math.Max(0, distance - TailStart);
        return Math.Max(Least, Math.Exp(middle + (spread * (distance + (Tail * beyond * beyond)))) * (1 + (Caution / allDays)));
    }

    private static double Gumbel(double part) => -Math.Log(-Math.Log(part));
}
