using System.Runtime.InteropServices;
using FlameEdge.Parameters;
using FlameEdge.Telemetry.Modes;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The check <c>week</c>: the last four hours, or the present one by far, differ from the same hours of the last four weeks.</summary>
/// <remarks>It judges only values that earlier weeks predict clearly better than earlier days do.</remarks>
/// <param name="names">The means.</param>
/// <param name="hours">The mean of each hour.</param>
internal sealed class WeekProfile(DetectorSettings settings, string[] names, PastHours hours)
{
    /// <summary>A fault may have begun this many hours before the check finds it.</summary>
    public const int JudgedHours = 4;

    private const int FewestWeeks = 2;

    // The error of the weeks' prediction must be below this part of the days' error.
    private const double Gain = 0.8;

    // A difference of this part of a value's span has the score 1.
    private const double PartOfSpan = 0.3;

    // The present hour alone needs this part. It is judged only if its highest score of an ordinary day is below the second number.
    private const double PartForHour = 0.5;
    private const double Regular = 0.6;

    // Lower scores count as this. The ratios of tiny scores would otherwise lift the limit above every fault.
    private const double LeastScore = 0.5;
    private const double OutsideSpan = 0.05;
    private const double Fade = 1 - (1.0 / LimitRule.MaxDays);

    private readonly CheckLimit _limit = new(LimitRule.Band, settings, isAtOnce: true);
    private readonly float[] _misses = Row.Unknown<float>(JudgedHours * names.Length);
    private readonly Tally[] _values = new Tally[names.Length];
    private readonly CheckLimit _hourLimit = new(LimitRule.Band, settings, isAtOnce: true);
    private readonly Hour[] _hour = new Hour[names.Length];

    // What was expected of the hours of known faults; infinite if nothing was. `drift` needs their real means.
    private readonly PastHours _instead = new(names.Length);

    private double _ofHours = double.NaN;
    private double _ofHour = double.NaN;

    /// <summary>True if a value follows the week.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The higher score, as a fraction of its limit; NaN if that is not known.</summary>
    public double OfLimit => double.MaxNumber(_ofHours, _ofHour);

    /// <summary>True if this hour differs from that of most days, and the last window is as in earlier weeks.</summary>
    public bool IsAsOtherWeeks { get; private set; }

    private bool IsFault => names.Length > 0 && !float.IsNaN(_instead[0, 0]);

    /// <summary>Finds what to expect of the present hour. The hours before and after count too, so a late start is no miss.</summary>
    public void BeginHour()
    {
        _instead.MoveTo(hours.Present);
        for (var value = 0; value < names.Length; value++)
        {
            var (low, high) = MiddlesOf(value, PastHours.Week, PastHours.Weeks, 0);
            var before = MiddlesOf(value, PastHours.Week, PastHours.Weeks, 1);
            var after = MiddlesOf(value, PastHours.Week, PastHours.Weeks, -1);
            var days = MiddlesOf(value, PastHours.Day, LimitRule.DaysOfWeek, 0);
            var lowest = Math.Min(low, Math.Min(before.Low, after.Low));
            var highest = Math.Max(high, Math.Max(before.High, after.High));
            _hour[value] = new(lowest, (low + high) / 2, highest, (days.Low + days.High) / 2, float.NaN, float.NaN);
        }
    }

    /// <summary>Judges a window, and the present hour so far.</summary>
    /// <param name="sums">The sum of each value in this hour.</param>
    /// <param name="counts">The number of its windows; empty if it is too early to judge the hour.</param>
    public void Take(ReadOnlySpan<float> means, ReadOnlySpan<double> sums, ReadOnlySpan<double> counts, TimeSpan age)
    {
        var highest = double.NaN;
        var isSpecial = false;
        var fits = true;
        for (var value = 0; IsReady && value < names.Length; value++)
        {
            if (_values[value].IsWeekly)
            {
                ref var hour = ref _hour[value];
                var much = PartOfSpan * _values[value].Span;
                hour.Mean = counts.IsEmpty ? float.NaN : (float)(sums[value] / counts[value]);
                highest = double.MaxNumber(highest, ScoreOfHour(value));
                isSpecial |= Math.Max(hour.High - hour.OfDays, hour.OfDays - hour.Low) > much;
                hour.Last = means[value];
                fits &= Math.Abs(MissOf(value, hour.Last)) < much / 2;
            }
        }

        IsAsOtherWeeks = isSpecial && fits;
        _ofHour = _hourLimit.Ordinary < Regular ? highest / _hourLimit.Value : double.NaN;
        if (!double.IsNaN(highest) && !IsFault)
        {
            _hourLimit.Count(Math.Max(highest, LeastScore), age);
        }
    }

    /// <summary>Judges the present hour, which is complete.</summary>
    public void EndHour(TimeSpan age)
    {
        var highest = double.NaN;
        Array.Copy(_misses, 0, _misses, names.Length, _misses.Length - names.Length);
        for (var value = 0; value < names.Length; value++)
        {
            Compare(value);
            highest = double.MaxNumber(highest, ScoreOf(value));
        }

        if (!double.IsNaN(highest) && !IsFault)
        {
            _limit.Count(Math.Max(highest, LeastScore), age);
        }

        Judge();
    }

    /// <summary>Lets the hours of a fault count as if they had been as expected. Both ends are given in hours ago.</summary>
    public void Reject(long first, long last)
    {
        _instead.Open();
        for (var back = (int)Math.Clamp(first, -1, PastHours.Length - 1); back >= Math.Max(last, 0); back--)
        {
            for (var value = 0; value < names.Length && float.IsNaN(_instead[back, value]); value++)
            {
                var (low, high) = MiddlesOf(value, PastHours.Week, PastHours.Weeks, back);
                _instead[back, value] = float.IsNaN(low) ? float.PositiveInfinity : (low + high) / 2;
            }
        }
    }

    /// <summary>Forgets the last hours, because of a break or an answer.</summary>
    public void Interrupt()
    {
        Array.Fill(_misses, float.NaN);
        _ofHour = double.NaN;
        Judge();
    }

    /// <summary>Learns the limit, the span of each value, and which values follow the week.</summary>
    public void EndDay()
    {
        for (var value = 0; value < names.Length; value++)
        {
            ref var tally = ref _values[value];
            tally.Span = tally.Hours > 0 ? SpanOf(value) : 0;
            tally.IsWeekly = tally.Hours >= PastHours.Week / 2 && tally.WeekError < Gain * tally.DayError;
            tally.WeekError *= Fade;
            tally.DayError *= Fade;
        }

        _limit.EndDay();
        _hourLimit.EndDay();
        Judge();
    }

    /// <summary>Accepts what the check finds. Those values must prove again that they follow the week.</summary>
    public void Accept()
    {
        for (var value = 0; value < names.Length; value++)
        {
            if (ScoreOf(value) > 1 || Math.Abs(MissOf(value, _hour[value].Last)) > PartOfSpan * _values[value].Span)
            {
                _values[value] = default;
            }
        }

        Interrupt();
    }

    /// <summary>The values that differ from earlier weeks, the furthest first.</summary>
    public IEnumerable<Finding> Findings(DayOfWeek day) =>
        from value in Enumerable.Range(0, names.Length)
        let tally = _values[value]
        let half = PartOfSpan * tally.Span
        let isOfHour = ScoreOfHour(value) > 1
        let usual = isOfHour ? _hour[value].Usual : tally.Usual
        where tally.IsWeekly && (isOfHour || ScoreOf(value) > 1)
        orderby double.MaxNumber(ScoreOf(value), ScoreOfHour(value)) descending
        select new Finding(Check.Week, names[value], isOfHour ? _hour[value].Mean : tally.Mean, usual - half, usual + half)
        {
            Expected = usual,
            Day = day,
        };

    /// <inheritdoc cref="PastHours.Walk"/>
    public void Walk(StateWalk state)
    {
        state.OfValues<float>(_misses, JudgedHours);
        state.OfValues<Tally>(_values);
        _limit.Walk(state);
        if (state.Version >= DailyChecks.WithFar)
        {
            _hourLimit.Walk(state);
        }

        if (state.Version >= DailyChecks.WithFields)
        {
            _instead.Walk(state);
        }

        if (state.IsReading)
        {
            BeginHour();
            Judge();
        }
    }

    private void Judge()
    {
        IsReady = false;
        _ofHours = double.NaN;
        for (var value = 0; value < names.Length; value++)
        {
            if (_values[value].IsWeekly)
            {
                IsReady = true;
                _ofHours = double.MaxNumber(_ofHours, ScoreOf(value) / _limit.Value);
            }
        }
    }

    private float MeanOf(int back, int value) => _instead[back, value] is not float.NaN and var expected ? expected : hours[back, value];

    private float MissOf(int value, float number) => number - Math.Min(Math.Max(number, _hour[value].Low), _hour[value].High);

    private double ScoreOfHour(int value) =>
        _values[value] is { IsWeekly: true, Span: > 0 and var span }
            ? Math.Abs(MissOf(value, _hour[value].Mean)) / (PartForHour * span)
            : double.NaN;

    private void Compare(int value)
    {
        ref var tally = ref _values[value];
        tally.Mean = hours[0, value];
        tally.Usual = _hour[value].Usual;
        _misses[value] = MissOf(value, tally.Mean);
        var byWeeks = Math.Abs(MeanOf(0, value) - tally.Usual);
        var byDays = Math.Abs(MeanOf(0, value) - _hour[value].OfDays);
        if (float.IsFinite(byWeeks + byDays))
        {
            tally.WeekError += byWeeks;
            tally.DayError += byDays;
            tally.Hours++;
        }
    }

    private double ScoreOf(int value)
    {
        var sum = 0.0;
        for (var at = value; at < _misses.Length; at += names.Length)
        {
            sum += _misses[at];
        }

        return _values[value].Span > 0 ? Math.Abs(sum / JudgedHours) / (PartOfSpan * _values[value].Span) : double.NaN;
    }

    // The two numbers in the middle. If one of two weeks was odd, their mean would be usual in neither.
    private (float Low, float High) MiddlesOf(int value, int step, int count, int shift)
    {
        var known = Known(stackalloc float[count], value, step, shift);
        known.Sort();
        return known.Length < FewestWeeks ? (float.NaN, float.NaN) : (known[(known.Length - 1) / 2], known[known.Length / 2]);
    }

    private double SpanOf(int value)
    {
        var known = Known(stackalloc float[PastHours.Weeks * PastHours.Week], value, 1, 0);
        RadixSort.Sort(known);
        return known.IsEmpty
            ? 0
            : Quantiles.At<float>(known, 1 - OutsideSpan)
                - Quantiles.At<float>(known, OutsideSpan)
                + (Math.Max(SensorStep.Of(known), SensorStep.Near(known[known.Length / 2])) / PartOfSpan);
    }

    private Span<float> Known(Span<float> room, int value, int step, int shift)
    {
        var count = 0;
        for (var number = 1; number <= room.Length; number++)
        {
            var back = (number * step) + shift;
            var mean = MeanOf(back, value);
            if (back < PastHours.Length && float.IsFinite(mean))
            {
                room[count++] = mean;
            }
        }

        return room[..count];
    }

    // What earlier weeks and days expect of the present hour, its mean so far, and its last window.
    [StructLayout(LayoutKind.Auto)]
    private record struct Hour(float Low, float Usual, float High, float OfDays, float Mean, float Last);

    // This is stored as it lies in memory, so its members keep their order.
    [StructLayout(LayoutKind.Sequential)]
    private record struct Tally(double WeekError, double DayError, double Span, float Mean, float Usual, int Hours, bool IsWeekly);
}
