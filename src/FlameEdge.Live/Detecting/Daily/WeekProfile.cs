using System.Runtime.InteropServices;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The check <c>week</c>: the last four hours differ from the same hours of the last four weeks.</summary>
/// <remarks>It judges only values that earlier weeks predict clearly better than earlier days do.</remarks>
/// <param name="names">The means.</param>
/// <param name="hours">The mean of each hour.</param>
internal sealed class WeekProfile(DetectorSettings settings, string[] names, PastHours hours)
{
    private const int JudgedHours = 4;
    private const int FewestWeeks = 2;
    private const int DaysOfWeek = 7;

    // The error of the weeks' prediction must be below this part of the days' error.
    private const double Gain = 0.8;

    // A difference of this part of a value's span has the score 1.
    private const double PartOfSpan = 0.3;
    private const double OutsideSpan = 0.05;
    private const double Fade = 1 - (1.0 / LimitRule.MaxDays);

    private readonly CheckLimit _limit = new(LimitRule.Band, settings with { RaiseAfter = TimeSpan.Zero });
    private readonly float[] _misses = Row.Unknown<float>(JudgedHours * names.Length);
    private readonly Tally[] _values = new Tally[names.Length];

    /// <summary>True if a value follows the week.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The score after the last whole hour, as a fraction of its limit; NaN if that is not known.</summary>
    public double OfLimit { get; private set; } = double.NaN;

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

        if (!double.IsNaN(highest))
        {
            _limit.Count(highest, age);
        }

        Judge();
    }

    /// <summary>Forgets the last hours, because of a break or an answer.</summary>
    public void Interrupt()
    {
        Array.Fill(_misses, float.NaN);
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
        Judge();
    }

    /// <summary>Accepts what the check finds. Those values must prove again that they follow the week.</summary>
    public void Accept()
    {
        for (var value = 0; value < names.Length; value++)
        {
            if (ScoreOf(value) > 1)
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
        where tally.IsWeekly && ScoreOf(value) > 1
        orderby ScoreOf(value) descending
        select new Finding(Check.Week, names[value], tally.Mean, tally.Usual - half, tally.Usual + half)
        {
            Expected = tally.Usual,
            Day = day,
        };

    /// <inheritdoc cref="PastHours.Walk"/>
    public void Walk(StateWalk state)
    {
        state.OfValues<float>(_misses, JudgedHours);
        state.OfValues<Tally>(_values);
        _limit.Walk(state);
        Judge();
    }

    private void Judge()
    {
        IsReady = false;
        OfLimit = double.NaN;
        for (var value = 0; value < names.Length; value++)
        {
            if (_values[value].IsWeekly)
            {
                IsReady = true;
                OfLimit = double.MaxNumber(OfLimit, ScoreOf(value) / _limit.Value);
            }
        }
    }

    // The hours before and after count too, so a late start is no miss.
    private void Compare(int value)
    {
        ref var tally = ref _values[value];
        tally.Mean = hours[0, value];
        tally.Usual = MedianOf(value, PastHours.Week, PastHours.Weeks, 0);
        var before = MedianOf(value, PastHours.Week, PastHours.Weeks, 1);
        var after = MedianOf(value, PastHours.Week, PastHours.Weeks, -1);
        var low = Math.Min(tally.Usual, Math.Min(before, after));
        var high = Math.Max(tally.Usual, Math.Max(before, after));
        _misses[value] = tally.Mean - Math.Min(Math.Max(tally.Mean, low), high);
        var byWeeks = Math.Abs(tally.Mean - tally.Usual);
        var byDays = Math.Abs(tally.Mean - MedianOf(value, PastHours.Day, DaysOfWeek, 0));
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

    private float MedianOf(int value, int step, int count, int shift)
    {
        var known = Sorted(stackalloc float[count], value, step, shift);
        return known.Length < FewestWeeks ? float.NaN : (float)Quantiles.At<float>(known, 0.5);
    }

    private double SpanOf(int value)
    {
        var known = Sorted(stackalloc float[PastHours.Weeks * PastHours.Week], value, 1, 0);
        return known.IsEmpty
            ? 0
            : Quantiles.At<float>(known, 1 - OutsideSpan)
                - Quantiles.At<float>(known, OutsideSpan)
                + (Math.Max(SensorStep.Of(known), SensorStep.Near(known[known.Length / 2])) / PartOfSpan);
    }

    private Span<float> Sorted(Span<float> room, int value, int step, int shift)
    {
        var count = 0;
        for (var number = 1; number <= room.Length; number++)
        {
            if (hours[(number * step) + shift, value] is not float.NaN and var mean)
            {
                room[count++] = mean;
            }
        }

        room[..count].Sort();
        return room[..count];
    }

    // This is stored as it lies in memory, so its members keep their order.
    [StructLayout(LayoutKind.Sequential)]
    private record struct Tally(double WeekError, double DayError, double Span, float Mean, float Usual, int Hours, bool IsWeekly);
}
