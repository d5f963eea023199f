namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The checks <c>record</c>, <c>jump</c> and <c>clock</c>: they compare a signal of each value with its last 28 days.</summary>
internal sealed class DailyBands
{
    private const int Signals = BandSignals.Signals;

    // With fewer days, the hourly profile is too uncertain.
    private const int DaysForClock = 4;
    private readonly ValueChoice _values;
    private readonly int _count;
    private readonly BandSignals _signals;
    private readonly Resolutions _resolutions;
    private readonly DailyBand[] _bands;
    private readonly double[] _ofLimit = Row.Unknown<double>(Signals);
    private readonly List<DayExtremes> _days = [];
    private DayExtremes _today;
    private int _allDays;

    /// <param name="settings">How often a false alarm may come.</param>
    /// <param name="names">The values of a window.</param>
    public DailyBands(DetectorSettings settings, IReadOnlyList<string> names)
    {
        _values = ValueChoice.ForBands(names);
        _count = _values.Names.Length;
        _signals = new(_count, settings);
        _resolutions = new(_count);
        _bands = [.. Enum.GetValues<BandSignal>().Select(signal => new DailyBand(signal, _count, settings))];
        _today = NewDay();
    }

    /// <summary>True once a day is learned.</summary>
    public bool HasDay => _allDays > 0;

    /// <summary>Whether a signal can raise an alarm.</summary>
    public bool IsReady(BandSignal signal) =>
        _bands[(int)signal].Limit.Value > 0 && (signal != BandSignal.Clock || _allDays >= DaysForClock);

    /// <summary>The last window's score as a fraction of the limit; NaN if that is not known.</summary>
    public double OfLimit(BandSignal signal) => IsReady(signal) ? _ofLimit[(int)signal] : double.NaN;

    /// <summary>Judges a window, and notes it for the end of the day.</summary>
    public void Take(ReadOnlySpan<float> window, in Moment moment)
    {
        var values = _values.Pick(window);
        _signals.Take(values, moment);
        for (var signal = 0; signal < Signals; signal++)
        {
            var band = _bands[signal];
            var score = band.Score(_signals.Last);
            _ofLimit[signal] = score / band.Limit.Value;
            if (moment.IsLearned && !double.IsNaN(score))
            {
                band.Limit.Count(score, moment.Age);
            }
        }

        if (moment.IsLearned)
        {
            _resolutions.Note(values);
            _today.Note(_signals.Last, moment.Utc);
        }
    }

    /// <summary>Learns the day, if it had windows.</summary>
    public void EndDay()
    {
        if (_today.IsEmpty)
        {
            return;
        }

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
        state.Values(_values.Names);
        state.Number(ref _allDays);
        _signals.Walk(state);
        _resolutions.Walk(state);
        _today.Walk(state);
        state.List(_days, LimitRule.MaxDays, NewDay, day => day.Walk(state));
        Array.ForEach(_bands, band => band.Limit.Walk(state));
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
