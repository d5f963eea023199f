namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The checks <c>record</c>, <c>jump</c> and <c>clock</c>: they compare a signal of each value with its last 28 days.</summary>
internal sealed class DailyBands
{
    private const int Signals = BandSignals.Signals;

    // With fewer days, the hourly profile is too uncertain.
    private const int DaysForClock = 4;

    // In its first week a device shows new behaviour every day. So what lasts for hours is learned then, even if it is gross.
    private const int BriefHours = 2;

    // Later, only what lasts for half a day is learned. Such a change would otherwise keep a device without `acceptAfter` in alarm.
    private const int LastingHours = 12;
    private readonly TimeSpan _hour;
    private readonly ValueChoice _values;
    private readonly int _count;
    private readonly BandSignals _signals;
    private readonly Resolutions _resolutions;
    private readonly DailyBand[] _bands;
    private readonly double[] _ofLimit = Row.Unknown<double>(Signals);
    private readonly double[] _scores = new double[Signals];
    private readonly List<DayExtremes> _days = [];
    private DayExtremes _today;
    private int _allDays;
    private TimeSpan _grossToday;
    private bool _wasBeyond;

    /// <param name="settings">How often a false alarm may come.</param>
    /// <param name="names">The values of a window.</param>
    public DailyBands(DetectorSettings settings, IReadOnlyList<string> names)
    {
        _hour = settings.Hour;
        _values = ValueChoice.ForBands(names);
        _count = _values.Names.Length;
        _signals = new(_count, settings);
        _resolutions = new(_count);
        _bands = [.. Enum.GetValues<BandSignal>().Select(signal => new DailyBand(signal, _count, settings))];
        _today = NewDay();
    }

    /// <summary>True once a day is learned.</summary>
    public bool HasDay => _allDays > 0;

    /// <inheritdoc cref="FarMisses.IsSpiky"/>
    public bool IsSpiky { get; set; }

    /// <summary>True if the last window is beyond the limit of <c>record</c>, and no check should learn from it yet.</summary>
    public bool IsWithheld { get; private set; }

    /// <summary>True if the last window is beyond that limit, and the bands learn it because it has lasted.</summary>
    public bool IsAllowed { get; private set; }

    /// <summary>The last window's score of <c>record</c>; NaN if it is not known.</summary>
    public double RecordScore => _ofLimit[(int)BandSignal.Record] * _bands[(int)BandSignal.Record].Limit.Value;

    /// <summary>True after the device's first week.</summary>
    public bool KnowsWeek { get; private set; }

    /// <summary>True if the last window is gross, and the device is past its first week.</summary>
    public bool IsGross => KnowsWeek && !IsSpiky && _ofLimit[(int)BandSignal.Record] > DailyBand.GrossLimits;

    private bool WithholdsGross => !IsSpiky && _grossToday <= _hour * (KnowsWeek ? LastingHours : BriefHours);

    /// <summary>Whether a signal can raise an alarm.</summary>
    public bool IsReady(BandSignal signal) =>
        _bands[(int)signal].Limit.Value > 0 && (signal != BandSignal.Clock || _allDays >= DaysForClock);

    /// <summary>The last window's score as a fraction of the limit; NaN if that is not known.</summary>
    public double OfLimit(BandSignal signal) => IsReady(signal) ? _ofLimit[(int)signal] : double.NaN;

    /// <summary>The usual band of a value, by its name; NaN while it has none.</summary>
    public (double Middle, double Half) BandOf(string name) =>
        Array.IndexOf(_values.Names, name) is >= 0 and var value ? _bands[(int)BandSignal.Record].Of(value) : (double.NaN, double.NaN);

    /// <summary>The <see cref="SensorStep"/> of a value, by its name; 0 for none.</summary>
    public double StepOf(string name) =>
        Array.IndexOf(_values.Names, name) is >= 0 and var value ? _bands[(int)BandSignal.Record].StepOf(value) : 0;

    /// <summary>Judges a window.</summary>
    public void Judge(ReadOnlySpan<float> window, in Moment moment)
    {
        _wasBeyond = _ofLimit[(int)BandSignal.Record] > 1;
        KnowsWeek = moment.Age >= _hour * PastHours.Week;
        _signals.Take(_values.Pick(window), moment, !IsSpiky && _ofLimit[(int)BandSignal.Record] > DailyBand.GrossLimits);
        for (var signal = 0; signal < Signals; signal++)
        {
            _scores[signal] = _bands[signal].Score(_signals.Last);
            _ofLimit[signal] = _scores[signal] / _bands[signal].Limit.Value;
        }

        var isBeyond = _ofLimit[(int)BandSignal.Record] > 1;
        IsWithheld = isBeyond && WithholdsGross;
        IsAllowed = isBeyond && !IsWithheld && !IsSpiky;
    }

    /// <summary>Notes the last window for the end of the day.</summary>
    public void Learn(in Moment moment)
    {
        var isGross = _ofLimit[(int)BandSignal.Record] > DailyBand.GrossLimits && WithholdsGross;
        for (var signal = 0; signal < Signals; signal++)
        {
            if (!double.IsNaN(_scores[signal]))
            {
                _bands[signal].Limit.Count(isGross ? 1 : _scores[signal], moment.Age);
            }
        }

        var isBeyond = _ofLimit[(int)BandSignal.Record] > 1;
        _grossToday += isBeyond ? moment.Passed : default;

        // On a device that wanders, each stretch adds an hour. A value that flickers all day is then learned too.
        _grossToday += isBeyond && !_wasBeyond && moment.Has(WindowFacts.Wandering) ? _hour : default;
        _resolutions.Note(_signals.Last[.._count]);
        _today.Note(_signals.Last, moment.Utc);
    }

    /// <summary>Notes the last window for the usual level of its hour.</summary>
    public void LearnHour(in Moment moment) => _signals.Note(_signals.Last[.._count], moment);

    /// <summary>Learns the day, if it had windows.</summary>
    public void EndDay()
    {
        if (_today.IsEmpty)
        {
            return;
        }

        for (var value = 0; WithholdsGross && value < _count; value++)
        {
            if (_bands[(int)BandSignal.Record].OfLimit(_today, value) > DailyBand.GrossLimits)
            {
                Array.ForEach(_bands, band => band.Withhold(_today, value));
            }
        }

        if (IsSpiky)
        {
            _days.ForEach(static day => day.Release());
        }

        _grossToday = default;
        _allDays++;
        _days.ForEach(static day => day.Age());
        _resolutions.EndDay();
        _signals.EndDay();
        KeepToday();
        Fit();
        Array.ForEach(Array.FindAll(_bands, static band => band.IsKnown), static band => band.Limit.EndDay());
    }

    /// <summary>
    /// Handles an alarm that people marked as usual. The bands include the extremes of its days for as long as those days are kept.
    /// </summary>
    public void Accept(DateTimeOffset from, DateTimeOffset to, bool isByTime)
    {
        if (HasDay && _today.Overlaps(from, to))
        {
            // The answer does not cover the rest of this day.
            KeepToday();
        }

        _days.FindAll(day => day.Overlaps(from, to)).ForEach(day => day.Accept(isByTime));
        Fit();
    }

    /// <summary>
    /// Handles windows that people marked as unusual. The bands forget their days, and days on which similar windows were marked as usual.
    /// </summary>
    public void Reject(DateTimeOffset from, DateTimeOffset to, IReadOnlyList<float[]> windows)
    {
        if (_today.Overlaps(from, to))
        {
            _today = NewDay();
            Array.ForEach(_bands, static band => band.Limit.DropDay());
        }

        var sound = _days.FindAll(day => !day.Overlaps(from, to) && !(day.IsAccepted && windows.Any(window => Holds(day, window))));
        _days.RemoveAll(day => sound.Count > 0 && !sound.Contains(day));
        Fit();
    }

    /// <summary>The values of the last window that are outside their band, the furthest first.</summary>
    public IEnumerable<Finding> Findings(BandSignal signal, Check check)
    {
        var band = _bands[(int)signal];
        return from value in Enumerable.Range(0, _count)
            let score = band.ScoreOf(_signals.Last, value)
            where score > 1
            orderby score descending
            select FindingOf(signal, check, value);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        var isSame = state.Values(_values.Names);
        state.Number(ref _allDays);
        _signals.Walk(state);
        _resolutions.Walk(state);
        _today.Walk(state, isSame);
        state.List(_days, LimitRule.MaxDays, NewDay, day => day.Walk(state, isSame));
        Array.ForEach(_bands, band => band.Limit.Walk(state));
        if (state.Version >= DailyChecks.WithFar)
        {
            state.Time(ref _grossToday);
            state.Numbers<double>(_ofLimit);
        }

        if (state.IsReading)
        {
            Fit();
        }
    }

    private DayExtremes NewDay() => new(Signals * _count);

    private void KeepToday()
    {
        _days.Add(_today);
        _days.RemoveRange(0, Math.Max(0, _days.Count - LimitRule.MaxDays));
        _today = NewDay();
    }

    private void Fit() => Array.ForEach(_bands, band => band.Fit(_days, _resolutions));

    private bool Holds(DayExtremes day, float[] window) =>
        !_values.Pick(window).ToArray().Where((number, value) => number < day.Lows[value] || number > day.Highs[value]).Any();

    private Finding FindingOf(BandSignal signal, Check check, int value)
    {
        var band = _bands[(int)signal];
        var (middle, half) = band.Of(value);
        double number = _signals.Last[value];
        var expected = number - _signals.Last[((int)signal * _count) + value];
        middle += expected;
        return new(check, _values.Names[value], number, middle - half, middle + half)
        {
            Expected = signal == BandSignal.Record ? null : expected,
            AlarmBelow = middle - (band.Limit.Value * half),
            AlarmAbove = middle + (band.Limit.Value * half),
        };
    }
}
