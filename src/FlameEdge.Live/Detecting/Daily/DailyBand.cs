using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The band in which one signal of each value stays on most days, and the limit for leaving it.</summary>
/// <param name="count">The number of values.</param>
/// <param name="settings">How often a false alarm may come.</param>
internal sealed class DailyBand(BandSignal signal, int count, DetectorSettings settings)
{
    /// <summary>A score above this many times the limit is gross.</summary>
    public const double GrossLimits = 1.5;

    private const double DayQuantile = 0.9;

    // A value is calm if its band is at most this many times as wide as its usual day. Other values cannot lift its limit above the last.
    private const int DaysForCalm = 4;
    private const double TimesUsualDay = 1.5;
    private const double CalmLimit = 4;

    private readonly int _start = (int)signal * count;
    private readonly double[] _middles = Row.Unknown<double>(count);
    private readonly double[] _halves = Row.Unknown<double>(count);
    private readonly double[] _least = new double[count];
    private readonly double[] _steps = new double[count];

    private readonly bool[] _isCalm = new bool[count];

    /// <summary>The limit for the band's score.</summary>
    public CheckLimit Limit { get; } = new(signal == BandSignal.Jump ? LimitRule.Jump : LimitRule.Band, settings);

    /// <summary>True if a value has a band.</summary>
    public bool IsKnown => !Array.TrueForAll(_halves, double.IsNaN);

    /// <summary>The band of a value; NaN while it has none.</summary>
    public (double Middle, double Half) Of(int value) => (_middles[value], _halves[value]);

    /// <summary>True if a value has reached about the same extremes on all its days.</summary>
    public bool IsCalm(int value) => _isCalm[value];

    /// <summary>The <see cref="SensorStep"/> of a value; 0 for none.</summary>
    public double StepOf(int value) => _steps[value];

    /// <summary>How far a value is from the middle of its band: 1 is at the band's end. NaN if that is not known.</summary>
    /// <remarks>The score of a value with a lower limit of its own is raised by as much.</remarks>
    public double ScoreOf(ReadOnlySpan<float> signals, int value) => PlainScoreOf(signals, value) * FactorOf(value);

    /// <summary>The limit of one value, in halves of its band.</summary>
    public double LimitOf(int value) => Limit.Value / FactorOf(value);

    /// <summary>The highest score of all values, and the same without their own limits; NaN if none is known.</summary>
    public (double Judged, double Plain) Score(ReadOnlySpan<float> signals)
    {
        var (judged, plain) = (-1.0, -1.0);
        for (var value = 0; value < count; value++)
        {
            var score = PlainScoreOf(signals, value);
            plain = score > plain ? score : plain;
            score *= FactorOf(value);
            judged = score > judged ? score : judged;
        }

        return plain < 0 ? (double.NaN, double.NaN) : (Math.Min(judged, LimitRule.MaxScore), Math.Min(plain, LimitRule.MaxScore));
    }

    /// <summary>A value's highest score of a day, as a fraction of the limit.</summary>
    public double OfLimit(DayExtremes day, int value) => Math.Max(ScoreOf(day.Lows, value), ScoreOf(day.Highs, value)) / Limit.Value;

    /// <summary>Replaces a value's extremes of a day by the ends of its band if they are beyond them, so that they teach nothing.</summary>
    public void Withhold(DayExtremes day, int value)
    {
        var at = _start + value;
        var (middle, half) = Of(value);
        foreach (var row in new[] { day.Lows, day.Highs }.Where(row => ScoreOf(row, value) > Limit.Value))
        {
            day.Withhold(at, isHigh: row == day.Highs, Math.Clamp(row[at], middle - half, middle + half));
        }
    }

    /// <summary>Computes the bands again from the given days.</summary>
    public void Fit(List<DayExtremes> days)
    {
        var known = new List<DayExtremes>[count];
        var allDays = 0;
        for (var value = 0; value < count; value++)
        {
            var at = _start + value;
            known[value] = days.TrueForAll(day => day.Has(at)) ? days : days.FindAll(day => day.Has(at));
            allDays = Math.Max(allDays, known[value].Count);
        }

        for (var value = 0; value < count; value++)
        {
            // A value that was added later may have only a part of its first day. Its band is also widened, as a limit from few days is.
            var wholeDays = known[value].Count == allDays ? allDays : known[value].Count - 1;
            var (middle, half) = wholeDays > 0 ? BandOf(known[value], _start + value) : (double.NaN, double.NaN);
            _middles[value] = middle;
            _isCalm[value] =
                signal == BandSignal.Record && wholeDays >= DaysForCalm && 2 * half < TimesUsualDay * UsualWidthOf(known[value], value);
            _steps[value] = StepOf(known[value], value);
            _least[value] = wholeDays > 0 ? SensorStep.Near(UsualSizeOf(known[value], value)) : double.NaN;
            _halves[value] = Math.Max(half, _least[value]) * (1 + (1.0 / wholeDays)) / (1 + (1.0 / allDays));
        }
    }

    // An answer splits its day into parts of the same age, which follow each other.
    private static double UsualWidthOf(List<DayExtremes> days, int at)
    {
        Span<double> widths = stackalloc double[days.Count];
        var whole = 0;
        var (low, high) = (0f, 0f);
        for (var part = 0; part < days.Count; part++)
        {
            var isFirst = part == 0 || days[part].DaysAgo != days[part - 1].DaysAgo;
            whole += isFirst ? 1 : 0;
            low = isFirst ? days[part].Lows[at] : Math.Min(low, days[part].Lows[at]);
            high = isFirst ? days[part].Highs[at] : Math.Max(high, days[part].Highs[at]);
            widths[whole - 1] = high - low;
        }

        return Quantiles.Of(widths[..whole], 0.5);
    }

    private static double UsualSizeOf(List<DayExtremes> days, int value)
    {
        Span<double> sizes = stackalloc double[days.Count];
        for (var day = 0; day < sizes.Length; day++)
        {
            sizes[day] = (Math.Abs((double)days[day].Lows[value]) + Math.Abs(days[day].Highs[value])) / 2;
        }

        return Quantiles.Of(sizes, 0.5);
    }

    private static double StepOf(List<DayExtremes> days, int value)
    {
        Span<float> extremes = stackalloc float[2 * days.Count];
        CopyExtremes(days, value, extremes[..days.Count], extremes[days.Count..]);
        extremes.Sort();
        return SensorStep.Of(extremes);
    }

    private static void CopyExtremes(List<DayExtremes> days, int at, Span<float> lows, Span<float> highs)
    {
        for (var day = 0; day < days.Count; day++)
        {
            lows[day] = days[day].Lows[at];
            highs[day] = days[day].Highs[at];
        }
    }

    private double FactorOf(int value) => _isCalm[value] && Limit.Value > CalmLimit ? Limit.Value / CalmLimit : 1;

    private double PlainScoreOf(ReadOnlySpan<float> signals, int value)
    {
        var number = signals[_start + value];
        var score = SensorStep.Forgive(Math.Abs(number - _middles[value]) / _halves[value], _halves[value], _steps[value]);

        // These signals are differences from what is expected. Their band need not include 0, but no difference is no fault.
        return signal is BandSignal.Clock or BandSignal.Jump ? Math.Min(score, Math.Abs(number) / _least[value]) : score;
    }

    private (double Middle, double Half) BandOf(List<DayExtremes> days, int at)
    {
        Span<float> lows = stackalloc float[days.Count];
        Span<float> highs = stackalloc float[days.Count];
        CopyExtremes(days, at, lows, highs);
        lows.Sort();
        highs.Sort();
        if (signal == BandSignal.Level && days.Count > 2)
        {
            // Otherwise one gross fault would hide a smaller, lasting one for a month.
            lows[0] = lows[1];
            highs[^1] = highs[^2];
        }

        var low = Quantiles.At<float>(lows, 1 - DayQuantile);
        var high = Quantiles.At<float>(highs, DayQuantile);
        foreach (var day in days)
        {
            low = day.IsAccepted ? Math.Min(low, day.Lows[at]) : low;
            high = day.IsAccepted ? Math.Max(high, day.Highs[at]) : high;
        }

        // A rare spike widens the band of its own value, so that it does not lift the limit of all values.
        return ((low + high) / 2, Math.Max((high - low) / 2, ((double)highs[^1] - lows[0]) / 4));
    }
}
