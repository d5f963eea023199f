namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The lowest and the highest number of each signal and value on one day. NaN marks a value that did not arrive.</summary>
/// <param name="length">The number of signals times the number of values.</param>
internal sealed class DayExtremes(int length)
{
    private const int ForGood = 1;

    // A level that lasts for this many days is within the bands anyway.
    private const int DaysByTime = 3;

    private long _fromTicks = long.MaxValue;
    private long _toTicks = long.MinValue;

    // 0 without an acceptance, ForGood after an answer, and above that the days that an acceptance by time has left.
    private int _accepted;

    /// <summary>The lowest numbers, one signal after the other.</summary>
    public float[] Lows { get; } = Row.Unknown<float>(length);

    /// <summary>The highest numbers, in the same order.</summary>
    public float[] Highs { get; } = Row.Unknown<float>(length);

    /// <summary>True if people have marked the day's alarm as usual.</summary>
    public bool IsAccepted => _accepted > 0;

    /// <summary>True before the day's first window.</summary>
    public bool IsEmpty => _fromTicks > _toTicks;

    /// <summary>Notes the signals of a window.</summary>
    public void Note(ReadOnlySpan<float> signals, DateTimeOffset utc)
    {
        var lows = Lows;
        var highs = Highs;
        for (var at = 0; at < length; at++)
        {
            lows[at] = float.MinNumber(lows[at], signals[at]);
            highs[at] = float.MaxNumber(highs[at], signals[at]);
        }

        _fromTicks = Math.Min(_fromTicks, utc.UtcTicks);
        _toTicks = Math.Max(_toTicks, utc.UtcTicks);
    }

    /// <summary>Marks the day's alarm as usual. Each jump then also counts in the opposite direction, so the return is usual too.</summary>
    /// <param name="isByTime">True for <c>acceptAfter</c>. That holds for a few days, so a fault that has passed is found again.</param>
    public void Accept(bool isByTime)
    {
        _accepted = isByTime && _accepted != ForGood ? ForGood + DaysByTime : ForGood;
        var count = length / BandSignals.Signals;
        foreach (var at in Enumerable.Range((int)BandSignal.Jump * count, count))
        {
            Highs[at] = Math.Max(Highs[at], -Lows[at]);
            Lows[at] = -Highs[at];
        }
    }

    /// <summary>Lets a day pass.</summary>
    public void Age()
    {
        if (_accepted > ForGood && --_accepted == ForGood)
        {
            _accepted = 0;
        }
    }

    /// <summary>True if the period overlaps the time from the day's first window to its last.</summary>
    public bool Overlaps(DateTimeOffset from, DateTimeOffset to) => from.UtcTicks <= _toTicks && to.UtcTicks >= _fromTicks;

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _fromTicks);
        state.Number(ref _toTicks);
        _accepted = state.Count(_accepted, ForGood + DaysByTime);
        state.OfValues<float>(Lows, BandSignals.Signals);
        state.OfValues<float>(Highs, BandSignals.Signals);
    }
}
