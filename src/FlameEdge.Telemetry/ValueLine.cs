namespace FlameEdge.Telemetry;

/// <summary>A time series of the latest measured values of one device.</summary>
/// <param name="reach">How long values are kept, in seconds.</param>
/// <param name="hold">How long a value stays valid if no other follows, in seconds. Null if it is valid only near its own time.</param>
internal sealed class ValueLine(double reach, double? hold = null)
{
    // Enough for a median that one gap does not move.
    private const int StepsAtMost = 31;

    // A late window needs older values than the newest one does.
    private const int KeptForLate = 8;
    private readonly List<(double Seconds, double[] Values)> _known = [];
    private readonly Queue<double> _steps = [];

    /// <summary>Number of windows that are remembered.</summary>
    public int Count => _known.Count;

    /// <summary>The time of the first window, even if that window has been removed.</summary>
    public double Since { get; private set; }

    /// <summary>The seconds from the first window to the newest.</summary>
    public double Span => _known.Count == 0 ? 0 : _known[^1].Seconds - Since;

    /// <summary>
    /// How many seconds a value may be earlier or later than requested. It is half of the median time between two values.
    /// </summary>
    public double Tolerance { get; private set; }

    /// <summary>Adds the newest values. If time goes back, discards all earlier values and returns false.</summary>
    /// <param name="seconds">When they were measured.</param>
    /// <param name="values">[labels]</param>
    /// <param name="most">The maximum number of windows to keep, at least 2.</param>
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

        if (_known.Count == 0)
        {
            Since = seconds;
        }

        _known.Add((seconds, values));

        // A label or a held value may be that of the window before.
        var unneeded = From(seconds - reach - Tolerance) - 1 - (reach > 0 ? KeptForLate : 0);
        _known.RemoveRange(0, Math.Max(0, Math.Max(unneeded, _known.Count - most)));
        return !isBack;
    }

    /// <summary>Puts values that came late in their place.</summary>
    /// <inheritdoc cref="Add" path="/param"/>
    public void Insert(double seconds, double[] values, int most)
    {
        Since = _known.Count == 0 ? seconds : Math.Min(Since, seconds);
        _known.Insert(From(seconds), (seconds, values));
        _known.RemoveRange(0, Math.Max(0, _known.Count - most));
    }

    /// <summary>True if values at this distance in time belong to different windows, or if values are held.</summary>
    public bool Separates(TimeSpan distance) => hold is not null || distance.TotalSeconds > Tolerance;

    /// <summary>The values at a time: the held ones, or the nearest. Null if there are none.</summary>
    public double[]? At(double seconds)
    {
        if (hold is not null)
        {
            var last = From(Math.BitIncrement(seconds)) - 1;
            return last >= 0 && seconds - _known[last].Seconds <= hold ? _known[last].Values : null;
        }

        var low = From(seconds);
        var at = low == _known.Count || (low > 0 && seconds - _known[low - 1].Seconds < _known[low].Seconds - seconds) ? low - 1 : low;
        return at >= 0 && Math.Abs(_known[at].Seconds - seconds) <= Tolerance ? _known[at].Values : null;
    }

    // The index of the first entry at or after the given time.
    private int From(double seconds)
    {
        var low = 0;
        var high = _known.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _known[middle].Seconds < seconds ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
