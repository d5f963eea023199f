namespace FlameEdge.Live.Detecting.Daily;

/// <summary>One number of each value for each hour of the last four weeks. NaN marks an hour without a number.</summary>
/// <param name="count">The number of values.</param>
internal sealed class PastHours(int count)
{
    public const int Day = 24;
    public const int Week = 7 * Day;
    public const int Weeks = 4;

    /// <summary>The hours that are kept: four weeks, and the neighbours of the oldest hour.</summary>
    public const int Length = (Weeks * Week) + 3;

    private float[] _numbers = [];
    private long _present;

    /// <summary>The number of the present hour.</summary>
    public long Present => _present;

    /// <summary>A value's number of some hours ago; 0 is the present hour.</summary>
    public float this[int back, int place]
    {
        get => _numbers.Length == 0 ? float.NaN : _numbers[StartOf(_present - back) + place];
        set
        {
            if (_numbers.Length > 0)
            {
                _numbers[StartOf(_present - back) + place] = value;
            }
        }
    }

    /// <summary>Copies a value's numbers of the hours before the present one, the latest first.</summary>
    public void CopyTo(Span<float> hours, int place)
    {
        var numbers = _numbers;
        if (numbers.Length == 0)
        {
            hours.Fill(float.NaN);
            return;
        }

        var at = StartOf(_present) + place;
        foreach (ref var hour in hours)
        {
            at += at < count ? numbers.Length - count : -count;
            hour = numbers[at];
        }
    }

    /// <summary>Takes the memory. Until then nothing is kept, so a device that leaves on its first day costs little.</summary>
    public void Open() => _numbers = _numbers.Length == 0 ? Row.Unknown<float>(Length * count) : _numbers;

    /// <summary>Moves to another hour. The hours between are unknown, also if the clock was set back.</summary>
    public void MoveTo(long hour)
    {
        Clear(Math.Min(hour, _present) + 1, Math.Max(hour, _present));
        _present = hour;
    }

    /// <summary>Forgets the hours from one number to another.</summary>
    public void Forget(long first, long last) => Clear(Math.Max(first, _present - Length + 1), Math.Min(last, _present));

    /// <summary>Writes or reads the state, like <see cref="DailyChecks.Walk"/>. A reader finds the values by name.</summary>
    public void Walk(StateWalk state)
    {
        state.Number(ref _present);
        if (state.Count(_numbers.Length == 0 ? 0 : 1, 1) == 1)
        {
            Open();
            state.OfValues<float>(_numbers, Length);
        }
    }

    private int StartOf(long hour) => (int)(((hour % Length) + Length) % Length) * count;

    private void Clear(long first, long last)
    {
        for (var step = 0; _numbers.Length > 0 && step < Length && first + step <= last; step++)
        {
            _numbers.AsSpan(StartOf(first + step), count).Fill(float.NaN);
        }
    }
}
