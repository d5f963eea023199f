using FlameEdge.Live.Detecting.Levels;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The checks <c>record</c>, <c>jump</c> and <c>clock</c>: they compare a signal of each value with its last 28 days.</summary>
/// <param name="values">The values that they judge.</param>
internal sealed class DailyBands(DetectorSettings settings, ValueChoice values)
{
    private const int Signals = BandSignals.Signals;

    // With fewer days, the hourly profile is too uncertain.
    private const int DaysForClock = 4;

    // In its first week a device shows new behaviour every day. So what lasts for hours is learned then, even if it is gross.
    private const int BriefHours = 2;

    // Later, only what lasts for half a day is learned. Such a change would otherwise keep a device without `acceptAfter` in alarm.
    private const int LastingHours = 12;

    // Time accepts the gross numbers of a calm value only if it was beyond its limit for this part of the alarm.
    private const double PartOfChange = 1.0 / 3;

    private readonly TimeSpan _hour = settings.Hour;
    private readonly int _count = values.Count;
    private readonly BandSignals _signals = new(values.Count, settings);
    private readonly DailyBand[] _bands = [.. Enum.GetValues<BandSignal>().Select(signal => new DailyBand(signal, values.Count, settings))];
    private readonly double[] _ofLimit = Row.Unknown<double>(Signals);
    private readonly double[] _scores = new double[Signals];
    private readonly List<DayExtremes> _days = [];

    // How many seconds each value has been beyond the limit of `record` today.
    private readonly float[] _seconds = new float[values.Count];
    private TimeSpan _grossToday;
    private DayExtremes _today = new(Signals * values.Count);
    private int _allDays;
    private ulong _gross;

    /// <summary>True once a day is learned.</summary>
    public bool HasDay => _allDays > 0;

    /// <inheritdoc cref="FarMisses.IsSpiky"/>
    public bool IsSpiky { get; set; }

    /// <summary>The fields that are gross in the last window, as bits.</summary>
    public ulong GrossFields => _gross;

    /// <summary>The calm fields that are at three times their limit in the last window, as bits. None in the first week.</summary>
    public ulong HugeFields { get; private set; }

    /// <summary>True if the last window is beyond the limit of <c>record</c>, and no check should learn from it yet.</summary>
    public bool IsWithheld { get; private set; }

    /// <summary>True if the last window is beyond that limit, and the bands learn it because it has lasted.</summary>
    public bool IsAllowed { get; private set; }

    /// <summary>The last window's score of <c>record</c>; NaN if it is not known.</summary>
    public double RecordScore => _ofLimit[(int)BandSignal.Record] * Record.Limit.Value;

    /// <summary>True after the device's first week.</summary>
    public bool KnowsWeek { get; private set; }

    private DailyBand Record => _bands[(int)BandSignal.Record];

    /// <summary>The signal of one of the three checks, which are in the same order.</summary>
    public static BandSignal SignalOf(Check check) => (BandSignal)(check - Check.Record);

    /// <summary>Whether a signal can raise an alarm.</summary>
    public bool IsReady(BandSignal signal) =>
        _bands[(int)signal].Limit.Value > 0 && (signal != BandSignal.Clock || _allDays >= DaysForClock);

    /// <summary>The last window's score as a fraction of the limit; NaN if that is not known.</summary>
    public double OfLimit(BandSignal signal) => IsReady(signal) ? _ofLimit[(int)signal] : double.NaN;

    /// <summary>The usual band of a value, by its name; NaN while it has none.</summary>
    public (double Middle, double Half) BandOf(string name) =>
        Array.IndexOf(values.Names, name) is >= 0 and var value ? Record.Of(value) : (double.NaN, double.NaN);

    /// <summary>The <see cref="SensorStep"/> of a value, by its name; 0 for none.</summary>
    public double StepOf(string name) => Array.IndexOf(values.Names, name) is >= 0 and var value ? Record.StepOf(value) : 0;

    /// <summary>Judges a window.</summary>
    public void Judge(ReadOnlySpan<float> window, in Moment moment)
    {
        KnowsWeek = moment.Age >= _hour * PastHours.Week;
        _signals.Take(values.Pick(window), moment, GrossFields != 0);
        for (var signal = 0; signal < Signals; signal++)
        {
            (var score, _scores[signal]) = _bands[signal].Score(_signals.Last);
            _ofLimit[signal] = score / _bands[signal].Limit.Value;
        }

        var isBeyond = _ofLimit[(int)BandSignal.Record] > 1;
        _gross = 0;
        HugeFields = 0;
        IsWithheld = false;
        for (var value = 0; isBeyond && value < _count; value++)
        {
            var score = Record.ScoreOf(_signals.Last, value) / Record.Limit.Value;
            _gross |= score > DailyBand.GrossLimits && !Spikes(value) ? values.Fields[value] : 0;
            HugeFields |= score > UsualBehaviour.GrossLimits && KnowsWeek && Record.IsCalm(value) ? values.Fields[value] : 0;
            IsWithheld |= score > 1 && Withholds(value);
        }

        IsAllowed = isBeyond && !IsWithheld && !IsSpiky;
    }

    /// <summary>Notes the last window for the end of the day.</summary>
    public void Learn(in Moment moment)
    {
        for (var signal = 0; signal < Signals; signal++)
        {
            if (!double.IsNaN(_scores[signal]))
            {
                _bands[signal].Limit.Count(GrossFields != 0 && IsWithheld ? 1 : _scores[signal], moment.Age);
            }
        }

        if (_ofLimit[(int)BandSignal.Record] > 1)
        {
            _grossToday += moment.Passed;
            for (var value = 0; value < _count; value++)
            {
                _seconds[value] += Record.ScoreOf(_signals.Last, value) > Record.Limit.Value ? (float)moment.Passed.TotalSeconds : 0;
            }
        }

        _today.Note(_signals.Last, moment.Utc);
    }

    /// <summary>Notes the last window for the usual level of its hour.</summary>
    public void LearnHour(in Moment moment) => _signals.Hours.Note(_signals.Last[.._count], moment.PlantTicks);

    /// <summary>Learns the day, if it had windows.</summary>
    public void EndDay()
    {
        if (_today.IsEmpty)
        {
            return;
        }

        WithholdGross();
        Array.Clear(_seconds);
        _grossToday = default;
        _days.ForEach(day => day.Release(Spikes));
        _allDays++;
        _days.ForEach(static day => day.Age());
        _signals.Hours.EndDay();
        KeepToday();
        Fit();
        Array.ForEach(Array.FindAll(_bands, static band => band.IsKnown), static band => band.Limit.EndDay());
    }

    /// <summary>Handles an alarm that counts as usual. The bands include the extremes of its days for three days.</summary>
    public void Accept(AcceptedChange change)
    {
        if (HasDay && _today.Overlaps(change.From, change.To))
        {
            // The answer does not cover the rest of this day.
            WithholdGross();
            KeepToday();
        }

        // A fault of another value may have come on the same day, or briefly during the alarm.
        var rows = change.Windows.Select(window => values.Pick(window).ToArray()).ToList();
        int[] beyond = [.. Enumerable.Range(0, _count).Select(value => rows.Count(row => Record.ScoreOf(row, value) > Record.Limit.Value))];
        var fewest = change.IsByTime ? rows.Count * PartOfChange : Math.Min(rows.Count, 1);
        _days
            .FindAll(day => day.Overlaps(change.From, change.To))
            .ForEach(day => day.Accept(value => !Record.IsCalm(value) || beyond[value] >= fewest));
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

    /// <summary>The values of these fields that are outside their band, the furthest first.</summary>
    public IEnumerable<Finding> Findings(Check check, ulong fields = ulong.MaxValue) =>
        from value in Enumerable.Range(0, _count)
        let score = _bands[(int)SignalOf(check)].ScoreOf(_signals.Last, value)
        where score > 1 && (fields & values.Fields[value]) != 0
        orderby score descending
        select FindingOf(SignalOf(check), check, value);

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        var isSame = state.Values(values.Names);
        state.Number(ref _allDays);
        _signals.Walk(state);
        state.SkipResolutions(rows: 1);
        _today.Walk(state, isSame);
        state.List(_days, LimitRule.MaxDays, NewDay, day => day.Walk(state, isSame));
        Array.ForEach(_bands, band => band.Limit.Walk(state));
        if (state.Version >= DailyChecks.WithFar)
        {
            state.Time(ref _grossToday);
            state.Numbers<double>(_ofLimit);
        }

        if (state.Version >= DailyChecks.WithFields)
        {
            state.Number(ref _gross);
            state.OfValues<float>(_seconds);
        }

        if (state.IsReading)
        {
            Fit();
        }
    }

    private DayExtremes NewDay() => new(Signals * _count);

    // A spiky device learns the spikes of all but its calm values. A calm value is also learned only for its own time beyond the limit.
    private bool Spikes(int value) => IsSpiky && !Record.IsCalm(value);

    private bool Withholds(int value) =>
        !Spikes(value)
        && (Record.IsCalm(value) ? _seconds[value] : _grossToday.TotalSeconds)
            <= _hour.TotalSeconds * (KnowsWeek ? LastingHours : BriefHours);

    private void WithholdGross()
    {
        for (var value = 0; value < _count; value++)
        {
            if (Withholds(value) && Record.OfLimit(_today, value) > DailyBand.GrossLimits)
            {
                Array.ForEach(_bands, band => band.Withhold(_today, value));
            }
        }
    }

    private void KeepToday()
    {
        _days.Keep(_today, LimitRule.MaxDays);
        _today = NewDay();
    }

    private void Fit() => Array.ForEach(_bands, band => band.Fit(_days));

    private bool Holds(DayExtremes day, float[] window) =>
        !values.Pick(window).ToArray().Where((number, value) => number < day.Lows[value] || number > day.Highs[value]).Any();

    private Finding FindingOf(BandSignal signal, Check check, int value)
    {
        var band = _bands[(int)signal];
        var (middle, half) = band.Of(value);
        double number = _signals.Last[value];
        var expected = number - _signals.Last[((int)signal * _count) + value];
        middle += expected;
        return new(check, values.Names[value], number, middle - half, middle + half)
        {
            Expected = signal == BandSignal.Record ? null : expected,
            AlarmBelow = middle - (band.LimitOf(value) * half),
            AlarmAbove = middle + (band.LimitOf(value) * half),
        };
    }
}
