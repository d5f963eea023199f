namespace FlameEdge.Live.Detecting.Daily;

/// <summary>
/// The check <c>relation</c>. It finds a mean that has differed for hours from what the other means and the peers predict.
/// </summary>
/// <param name="names">The device's means.</param>
/// <param name="rows">2 if the peers' medians are inputs too, else 1.</param>
internal sealed class Relation(DetectorSettings settings, string[] names, int rows)
{
    // A miss of three deviations adds 1 to the score in this many hours.
    private const int Hours = 6;

    // The score stops at this many times the limit.
    private const double MaxOfLimit = 1.3;

    // Two weeks of a fault would otherwise lift the limit above every later one. This one is reached within 27 hours.
    private const double MaxLimit = 10;
    private const int PartsOfResolution = 3;
    private const int MaxSources = 2;

    // A miss below 0.8 % of a value raises no alarm. So the deviation of misses is at least this many times the model's least one.
    private const int LeastMiss = 4;

    // An accepted miss raises an alarm again when it is this many times as large.
    private const double TimesAccepted = 2;
    private readonly RelationInputs _inputs = new(names.Length, rows * names.Length);
    private readonly float[] _window = new float[rows * names.Length];

    // The last window that had all inputs. An unused input is 0.
    private readonly double[] _whole = new double[rows * names.Length];
    private readonly double[] _misses = new double[names.Length];
    private readonly MissSum[] _sums = new MissSum[names.Length];
    private readonly bool[] _isTolerated = new bool[names.Length];

    // The moving mean of each miss, and what that was at an acceptance.
    private readonly double[] _recent = new double[names.Length];
    private readonly double[] _accepted = new double[names.Length];
    private bool _isKnownFault;
    private bool _isWhole;
    private RelationModel _model = new(names.Length, rows * names.Length);
    private CheckLimit _limit = new(LimitRule.Relation, settings);
    private DayCover _cover = new(settings.Day);

    /// <summary>Judges single windows.</summary>
    public FarMisses Far { get; private set; } = new(names.Length, settings);

    /// <summary>Judges the last weeks.</summary>
    public RelationDrift Drift { get; private set; } = new(names.Length, rows * names.Length, settings);

    /// <summary>True if the other inputs explain a value.</summary>
    public bool IsReady => Array.Exists(_sums, static sum => sum.Deviation > 0);

    /// <summary>The score as a fraction of the limit; NaN before a day is learned.</summary>
    public double OfLimit => Score / Limit;

    private double Limit => Math.Min(_limit.Value, MaxLimit);

    private double Score
    {
        get
        {
            var highest = 0.0;
            for (var value = 0; value < _sums.Length; value++)
            {
                highest = Math.Max(highest, _isTolerated[value] ? 0 : _sums[value].Highest);
            }

            return 1 + highest;
        }
    }

    /// <summary>Judges a window. In a window that lacks an input, each value is judged alone.</summary>
    /// <param name="means">The device's means.</param>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    /// <param name="isAllowed">True if the window's misses count as usual.</param>
    public void Judge(ReadOnlySpan<float> means, ReadOnlySpan<float> peers, in Moment moment, bool isAllowed)
    {
        means.CopyTo(_window);
        _window.AsSpan(means.Length).Fill(float.NaN);
        peers.CopyTo(_window.AsSpan(means.Length));
        _isKnownFault = moment.Has(WindowFacts.KnownFault);
        _isWhole = _inputs.Note(_window);
        for (var input = 0; _isWhole && input < _whole.Length; input++)
        {
            _whole[input] = _inputs.IsUsed(input) ? _window[input] : 0;
        }

        if (!_model.IsFitted)
        {
            return;
        }

        if (_isWhole)
        {
            AddMisses(moment);
        }

        if (isAllowed)
        {
            Far.Allow(_model, means, _isWhole ? _misses : []);
        }

        Far.Judge(_model, means, _isWhole ? _misses : []);
    }

    /// <summary>Notes the last window for the end of the day, if it has all inputs.</summary>
    public void Learn(TimeSpan age)
    {
        if (!_isWhole)
        {
            return;
        }

        _model.Note(_whole, Far.IsAtAllowedLevel);
        _cover.Note(age);
        if (_model.IsFitted)
        {
            _limit.Count(Score, age);
            for (var value = 0; value < _sums.Length; value++)
            {
                _sums[value].Note(_misses[value]);
            }
        }
    }

    /// <summary>Lets windows like an accepted one raise no alarm by themselves.</summary>
    public void Allow(ReadOnlySpan<float> means)
    {
        // The peers of that time are not known, so the last ones take their place.
        double[] whole = [.. _whole];
        for (var value = 0; value < means.Length; value++)
        {
            whole[value] = _inputs.IsUsed(value) ? means[value] : 0;
        }

        _model.Misses(whole, _misses);
        Far.Allow(_model, means, Array.Exists(whole, double.IsNaN) ? [] : _misses);
    }

    /// <summary>Learns the day. If a missing input has returned, the check learns again from the start.</summary>
    public void EndDay()
    {
        var (hasLost, hasGained) = _inputs.EndDay(_model.IsFitted);
        if (hasGained || (hasLost && !_model.IsFitted))
        {
            Restart();
        }
        else if (_model.IsFitted ? _cover.IsDay || hasLost : _cover.IsFirstDay)
        {
            Fit(areMissesNew: hasLost || !_model.IsFitted);
        }
    }

    /// <summary>Lets the values that miss at present raise no alarm until they fit again or their miss has doubled, or takes that back.</summary>
    public void Tolerate(bool isTolerated)
    {
        for (var value = 0; value < _sums.Length; value++)
        {
            _isTolerated[value] = isTolerated && _sums[value].Highest > 0;
            _accepted[value] = Math.Abs(_recent[value] - _sums[value].Mean) + (MissSum.Slack * _sums[value].Deviation / 2);
        }
    }

    /// <summary>Sets all sums back to zero, and keeps what the check has learned.</summary>
    public void ForgetMisses()
    {
        for (var value = 0; value < _sums.Length; value++)
        {
            _sums[value].Clear();
        }
    }

    /// <summary>Discards all that the check has learned.</summary>
    public void Restart()
    {
        _model = new(names.Length, _window.Length);
        _limit = new(LimitRule.Relation, settings);
        _cover = new(settings.Day);
        Far = new(names.Length, settings);
        Drift = new(names.Length, _window.Length, settings);
        Array.Clear(_sums);
    }

    /// <summary>The values whose sums are high. A wrong value spoils the predictions of others, but its own miss is the largest.</summary>
    public IEnumerable<Finding> Findings()
    {
        _model.Misses(_whole, _misses);
        return from value in Enumerable.Range(0, names.Length)
            where !_isTolerated[value] && _sums[value].Highest > 0 && 2 * _sums[value].Highest >= Score - 1
            orderby Math.Abs(_sums[value].Distance(_misses[value])) descending
            select FindingOf(value);
    }

    /// <summary>The values of the last window that are far from their prediction, the furthest first.</summary>
    public IEnumerable<Finding> FarFindings()
    {
        _model.Misses(_whole, _misses);
        return Far.Found().Select(FarFindingOf);
    }

    /// <summary>The value that has drifted away from the others, if there is one.</summary>
    public IEnumerable<Finding> DriftFindings()
    {
        if (Drift.Held.Value is >= 0 and var value && Drift.Levels() is var (level, expected))
        {
            yield return new(Check.Drift, names[value], level, expected, expected) { Expected = expected, From = SourcesOf(value) };
        }
    }

    /// <summary>
    /// Writes or reads the state, like <see cref="DailyChecks.Walk"/>. It must be called last, because a reader stops if the inputs have
    /// changed.
    /// </summary>
    public void Walk(StateWalk state)
    {
        if (!state.Values(names) || state.Count(rows, int.MaxValue) != rows)
        {
            return;
        }

        state.Numbers<double>(_whole);
        state.Numbers<MissSum>(_sums);
        _inputs.Walk(state);
        state.SkipResolutions(rows);
        _model.Walk(state);
        _limit.Walk(state);
        _cover.Walk(state);
        state.Numbers<bool>(state.Version >= DailyChecks.WithWeeks ? _isTolerated : []);
        if (state.Version < DailyChecks.WithFar)
        {
            Array.Fill(_accepted, double.PositiveInfinity);
            return;
        }

        state.Numbers<double>(_recent);
        state.Numbers<double>(_accepted);
        Far.Walk(state);
        Drift.Walk(state);
    }

    private void AddMisses(in Moment moment)
    {
        _model.Misses(_whole, _misses);
        var weight = moment.Passed / (settings.Hour * Hours);
        for (var value = 0; value < _sums.Length; value++)
        {
            _sums[value].Add(_misses[value], weight, (MaxOfLimit * Limit) - 1);
            _recent[value] += Math.Min(1, weight) * (_misses[value] - _recent[value]);
            var hasDoubled = Math.Abs(_recent[value] - _sums[value].Mean) > TimesAccepted * _accepted[value];
            _isTolerated[value] &= _sums[value].Highest > 0 && !hasDoubled;
        }

        Drift.Take(_whole, moment.Passed / settings.Day);
    }

    private void Fit(bool areMissesNew)
    {
        double[] least = [.. _whole.Select((_, at) => _inputs.IsUsed(at) ? _model.ResolutionOf(at) / PartsOfResolution : double.NaN)];
        _model.Fit(least);
        for (var value = 0; value < _sums.Length; value++)
        {
            if (areMissesNew)
            {
                _sums[value] = MissSum.Of(_model.Moments.Count, _model.MissVariance(value));
            }

            _sums[value].EndDay(_model.Moments.Deviation(value), LeastMiss * least[value]);
        }

        _model.EndDay();
        Far.EndDay();
        Drift.EndDay(_model, _isKnownFault);
        _limit.EndDay();
        _cover.EndDay();
    }

    private Finding FindingOf(int value)
    {
        var expected = _whole[value] - _misses[value];
        var middle = expected + _sums[value].Mean;
        var half = MissSum.Slack * _sums[value].Deviation;
        return new(Check.Relation, names[value], _whole[value], middle - half, middle + half)
        {
            Expected = expected,
            From = SourcesOf(value),
        };
    }

    private Finding FarFindingOf(int value)
    {
        var isExplained = _sums[value].Deviation > 0 && _window[value] == _whole[value];
        var (expected, spread) = isExplained ? (_whole[value] - _misses[value], _model.SpreadOf(value)) : _model.LevelOf(value);
        return new(Check.Far, names[value], _window[value], expected - (MissSum.Slack * spread), expected + (MissSum.Slack * spread))
        {
            Expected = expected,
            From = isExplained ? SourcesOf(value) : [],
        };
    }

    private (string, bool)[] SourcesOf(int value) =>
        [.. _model.Sources(value).Take(MaxSources).Select(input => (names[input % names.Length], input >= names.Length))];
}
