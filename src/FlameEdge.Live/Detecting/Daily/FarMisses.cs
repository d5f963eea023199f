namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The quick part of <c>relation</c>: one window is many deviations from its prediction. Repeating it does not make it usual.</summary>
/// <param name="count">The number of values.</param>
/// <param name="settings">How often a false alarm may come.</param>
internal sealed class FarMisses(int count, DetectorSettings settings)
{
    // The first days show whether the device is spiky. It is if the largest miss of an ordinary day has this many deviations.
    private const int DaysForSpiky = 3;
    private const int DaysForAlarm = 5;
    private const double Spiky = 13;

    // A fault repeats in one or two values. So a device is also spiky if this many values had the far miss of a day within two weeks.
    private const int SpikyValues = 3;
    private const int SpikyDays = 14;

    // A miss of fewer deviations needs no allowance.
    private const double Ordinary = 5;

    // The misses of the last window, in deviations. An allowed one is 0.
    private readonly double[] _sizes = Row.Unknown<double>(count);
    private readonly CheckLimit _limit = new(LimitRule.Far, settings);

    // For each value that had the far miss of a day: for how many more days that counts.
    private readonly int[] _daysLeft = new int[count];
    private (int Value, double Size) _today;
    private (int Value, double Size) _largest = (0, double.NegativeInfinity);
    private double _ofAll;
    private int _farValues;

    /// <summary>The misses that people or time have accepted.</summary>
    public AllowedMisses Allowed { get; } = new(count);

    /// <summary>The <see cref="SensorStep"/> of each value. A miss of one step is not far, however steady the value is.</summary>
    public double[] Steps { get; set; } = new double[count];

    /// <summary>True if the check can raise an alarm.</summary>
    public bool IsReady => _limit.Days >= DaysForAlarm && !IsSpiky;

    /// <summary>True if spikes belong to the device. Such a device learns its spikes, or it would never be out of alarm.</summary>
    public bool IsSpiky => (_limit.Days >= DaysForSpiky && _limit.Ordinary > Spiky) || _farValues >= SpikyValues;

    /// <summary>The last window's highest score as a fraction of its limit; NaN if that is not known.</summary>
    public double OfLimit { get; private set; } = double.NaN;

    /// <summary>The size of the last window's largest miss, in deviations.</summary>
    public double Largest => Math.Max(_largest.Size, 0);

    /// <summary>True if the last window is at an accepted level that the model does not know yet. Its predictions are wrong there.</summary>
    public bool IsAtAllowedLevel { get; private set; }

    /// <summary>Judges a window.</summary>
    /// <param name="misses">The misses of the means; empty to compare each mean with its own level.</param>
    public void Judge(RelationModel model, ReadOnlySpan<float> means, ReadOnlySpan<double> misses)
    {
        _largest = (0, double.NegativeInfinity);
        _ofAll = double.NegativeInfinity;
        IsAtAllowedLevel = false;
        for (var value = 0; !Allowed.IsEmpty && value < count; value++)
        {
            IsAtAllowedLevel |= Measure(model, value, means[value], []) is (var miss, > Ordinary) && Allowed.Has(value, miss);
        }

        for (var value = 0; value < count; value++)
        {
            var (miss, size) = Measure(model, value, means[value], IsAtAllowedLevel ? [] : misses);
            _ofAll = size > _ofAll ? size : _ofAll;
            if (size > Ordinary && Allowed.Has(value, miss))
            {
                Allowed.Renew(value);
                size = 0;
            }

            // A value that is mostly near 0 counts events, and each of them is far. Only `record` knows how large they get.
            var (mean, deviation) = model.LevelOf(value);
            size =
                deviation > Math.Abs(mean) && model.SpreadOf(value) > MissSum.ExplainedBelow * deviation ? Math.Min(size, Ordinary) : size;
            _sizes[value] = size;
            _largest = size > _largest.Size ? (value, size) : _largest;
        }

        OfLimit = IsReady ? Largest / _limit.Value : double.NaN;
    }

    /// <summary>Notes the last window for the end of the day.</summary>
    public void Learn(in Moment moment)
    {
        if (double.IsFinite(_largest.Size))
        {
            _today = _largest.Size > _today.Size && !moment.Has(WindowFacts.Wandering) ? _largest : _today;
            _limit.Count(OfLimit > 1 ? _limit.Ordinary : _ofAll, moment.Age);
        }
    }

    /// <summary>Lets windows like this one raise no alarm.</summary>
    /// <param name="misses">The misses of the means; empty if they are not known.</param>
    public void Allow(RelationModel model, ReadOnlySpan<float> means, ReadOnlySpan<double> misses)
    {
        for (var value = 0; value < count; value++)
        {
            // The model changes each day. So the distance from the value's own level is allowed too, if that is far.
            Allow(value, Measure(model, value, means[value], misses));
            Allow(value, Measure(model, value, means[value], []));
        }
    }

    /// <summary>The values that are far from their prediction, the furthest first.</summary>
    public IEnumerable<int> Found() =>
        Enumerable
            .Range(0, count)
            .Where(value => 2 * _sizes[value] >= Math.Max(Largest, _limit.Value))
            .OrderByDescending(value => _sizes[value]);

    /// <summary>Learns the day.</summary>
    public void EndDay()
    {
        for (var value = 0; value < count; value++)
        {
            var wasFar = value == _today.Value && _today.Size > LimitRule.Far.Least;
            _daysLeft[value] = wasFar ? SpikyDays : Math.Max(0, _daysLeft[value] - 1);
        }

        _today = default;
        _farValues = _daysLeft.Count(static left => left > 0);
        Allowed.EndDay();
        _limit.EndDay();
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        Allowed.Walk(state);
        state.Numbers<int>(_daysLeft);
        state.Number(ref _today.Value);
        state.Number(ref _today.Size);
        _limit.Walk(state);
        _farValues = _daysLeft.Count(static left => left > 0);
    }

    private void Allow(int value, (double Miss, double Size) measured)
    {
        if (measured.Size > Ordinary)
        {
            Allowed.Add(value, measured.Miss);
        }
    }

    // The size is in deviations, and smaller while the model is young. It is NaN for a value that is missing or left out.
    private (double Miss, double Size) Measure(RelationModel model, int value, float number, ReadOnlySpan<double> misses)
    {
        var spread = model.SpreadOf(value);
        var miss = misses.IsEmpty ? number - model.LevelOf(value).Mean : misses[value];
        var deviation = misses.IsEmpty && spread > 0 ? model.LevelOf(value).Deviation : spread;
        return (miss, (Math.Abs(miss) - Steps[value]) * model.Days / ((model.Days + 1) * deviation));
    }
}
