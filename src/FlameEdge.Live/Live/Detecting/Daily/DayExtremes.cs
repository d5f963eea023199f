namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The lowest and the highest number of each signal and value on one day. NaN marks a value that did not arrive.</summary>
/// <param name="length">The number of signals times the number of values.</param>
internal sealed class DayExtremes(int length)
{
    private long _fromTicks = long.MaxValue;
    private long _toTicks = long.MinValue;
    private bool _isAccepted;

    /// <summary>The lowest numbers, one signal after the other.</summary>
    public float[] Lows { get; } = Row.Unknown<float>(length);

    /// <summary>The highest numbers, in the same order.</summary>
    public float[] Highs { get; } = Row.Unknown<float>(length);

    /// <summary>True if people have marked the day's alarm as usual.</summary>
    public bool IsAccepted => _isAccepted;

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
    public void Accept()
    {
        _isAccepted = true;
        var count = length / BandSignals.Signals;
        foreach (var at in Enumerable.Range((int)BandSignal.Jump * count, count))
        {
            Highs[at] = Math.Max(Highs[at], -Lows[at]);
            Lows[at] = -Highs[at];
        }
    }

    /// <summary>True if the period overlaps the time from the day's first window to its last.</summary>
    public bool Overlaps(DateTimeOffset from, DateTimeOffset to) => from.UtcTicks <= _toTicks && to.UtcTicks >= _fromTicks;

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _fromTicks);
        state.Number(ref _toTicks);
        _isAccepted = state.Count(_isAccepted ? 1 : 0, 1) == 1;
        state.OfValues<float>(Lows, BandSignals.Signals);
        state.OfValues<float>(Highs, BandSignals.Signals);
    }
}
