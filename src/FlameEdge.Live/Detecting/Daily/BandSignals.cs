namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Computes each <see cref="BandSignal"/> of each value.</summary>
/// <param name="count">The number of values.</param>
/// <param name="settings">Provides the length of a day.</param>
internal sealed class BandSignals(int count, DetectorSettings settings)
{
    /// <summary>The number of signals.</summary>
    public const int Signals = 4;

    private const int FewestForMean = 2;

    // A fault must have moved the mean further than a spike of this many windows would.
    private const double LongerThanSpike = 1.25;

    // The last value still shows a fault if its distance from the mean before the alarm is at least this share of the mean's own shift.
    private const double StillAway = 0.25;
    private readonly double[] _means = Row.Unknown<double>(count);

    // The moving means before an alarm.
    private readonly double[] _calm = Row.Unknown<double>(count);
    private readonly float[] _last = Row.Unknown<float>(Signals * count);
    private long _lastTicks;
    private long _windows;

    /// <summary>The signals of the last window, one after the other. NaN marks what is missing or not known yet.</summary>
    public ReadOnlySpan<float> Last => _last;

    /// <summary>The usual level of each hour.</summary>
    public HourProfile Hours { get; } = new(count, settings.Day);

    /// <summary>Takes the values of a window.</summary>
    /// <param name="wasGross">True if the window before was gross. A value that is back then makes no jump.</param>
    public void Take(ReadOnlySpan<float> values, in Moment moment, bool wasGross)
    {
        var part = PartOf(moment);
        var jumps = Of(BandSignal.Jump);
        var clocks = Of(BandSignal.Clock);
        var levels = Of(BandSignal.Level);
        var records = Of(BandSignal.Record);
        Hours.At(moment.PlantTicks, clocks);
        for (var value = 0; value < count; value++)
        {
            var number = values[value];
            var before = double.IsNaN(_means[value]) ? number : _means[value];
            if (!moment.Has(WindowFacts.AfterAlarm) && !wasGross && !double.IsNaN(_means[value]))
            {
                _calm[value] = before;
            }

            var isBack = EndsFault(number, records[value], before, _calm[value], moment.Teaches(Lesson.Bands) && !wasGross ? part : 0);
            if (isBack)
            {
                before = _calm[value];
            }

            // The window in which a fault ends may still hold a part of it.
            var after = isBack ? before : before + (part * (number - before));
            if (!float.IsNaN(number))
            {
                _means[value] = after;
            }

            records[value] = number;
            jumps[value] = (float)(number - before);
            clocks[value] = number - clocks[value];
            levels[value] = (float)after;
        }
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _lastTicks);
        state.Number(ref _windows);
        state.OfValues<double>(_means);
        state.OfValues<double>(_calm);
        state.OfValues<float>(_last, Signals);
        Hours.Walk(state);
    }

    // A value that returns from a lasting or known fault makes no jump. A single spike moves the mean only by its weight. That shift stays,
    // and joins the spikes of one fault into one alarm.
    private static bool EndsFault(double number, double last, double mean, double calm, double part)
    {
        var moved = Math.Abs(mean - calm);
        var wasAway = Math.Abs(last - calm);
        var isNearer = Math.Abs(number - calm) < Math.Abs(number - mean);
        return isNearer && wasAway >= StillAway * moved && moved > LongerThanSpike * part * wasAway;
    }

    // The weight of this window in the moving means. After a break they restart as plain means, so a change during the break is not a jump.
    private double PartOf(in Moment moment)
    {
        var longestGap = Math.Max(settings.Hour.Ticks, FewestForMean * moment.Step.Ticks);
        if (Math.Abs((double)moment.Utc.UtcTicks - _lastTicks) > longestGap)
        {
            Array.Fill(_means, double.NaN);
            _windows = 0;
        }

        _lastTicks = moment.Utc.UtcTicks;
        return Math.Min(1.0 / FewestForMean, Math.Max(moment.Passed / settings.Hour, 1.0 / ++_windows));
    }

    private Span<float> Of(BandSignal signal) => _last.AsSpan((int)signal * count, count);
}
