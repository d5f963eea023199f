namespace FlameEdge.Telemetry;

/// <summary>The latest measured values of one device in time.</summary>
/// <param name="reach">Seconds for which they are remembered.</param>
internal sealed class ValueLine(double reach)
{
    // Enough for a median that one gap does not move.
    private const int StepsAtMost = 31;
    private readonly List<(double Seconds, double[] Values)> _known = [];
    private readonly Queue<double> _steps = [];

    /// <summary>Number of windows that are remembered.</summary>
    public int Count => _known.Count;

    /// <summary>When the first of them was measured, forgotten or not.</summary>
    public double Since { get; private set; }

    /// <summary>Seconds by which a value may be earlier or later than asked for: half of the usual distance between two.</summary>
    public double Tolerance { get; private set; }

    /// <summary>Adds the newest values. False where time goes back: what came before is forgotten, for an hour that is repeated has two of each.</summary>
    /// <param name="seconds">When they were measured.</param>
    /// <param name="values">[labels]</param>
    /// <param name="most">How many are remembered, at least 2.</param>
    public bool Add(double seconds, double[] values, int most)
    {
        var isBack = _known.Count > 0 && seconds < _known[^1].Seconds;
        if (isBack)
        {
            _known.Clear();
        }
        else if (_known.Count > 0 && seconds > _known[^1].Seconds)
        {
            _steps.Enqueue(seconds - _known[^1].Seconds);
            _ = _steps.Count > StepsAtMost ? _steps.Dequeue() : 0;
            Tolerance = _steps.Order().ElementAt(_steps.Count / 2) / 2;
        }

        Since = _known.Count == 0 ? seconds : Since;
        _known.Add((seconds, values));
        var first = _known.FindIndex(one => one.Seconds >= seconds - reach - Tolerance);

        // A label may be that of the window before.
        _known.RemoveRange(0, Math.Max(0, Math.Max(Math.Min(first, _known.Count - 2), _known.Count - most)));
        return !isBack;
    }

    /// <summary>The values that are nearest to a time; null where none is near.</summary>
    public double[]? At(double seconds)
    {
        var (low, high) = (0, _known.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _known[middle].Seconds < seconds ? (middle + 1, high) : (low, middle);
        }

        var at = low == _known.Count || (low > 0 && seconds - _known[low - 1].Seconds < _known[low].Seconds - seconds) ? low - 1 : low;
        return at >= 0 && Math.Abs(_known[at].Seconds - seconds) <= Tolerance ? _known[at].Values : null;
    }
}
