using System.Runtime.InteropServices;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The lowest and the highest number of each signal and value on one day. NaN marks a value that did not arrive.</summary>
/// <param name="length">The number of signals times the number of values.</param>
internal sealed class DayExtremes(int length)
{
    private const int ForGood = 1;

    // A level that lasts for this many days is within the bands anyway.
    private const int DaysAccepted = 3;

    // People can answer about the last week.
    private const int DaysWithheld = 8;

    // The gross extremes that the bands have not learned: their index in the lows, or the length plus their index in the highs.
    private readonly List<Gross> _withheld = [];
    private int _age;
    private long _fromTicks = long.MaxValue;
    private long _toTicks = long.MinValue;

    // 0 without an acceptance, ForGood for an answer that an older agent stored, and above that the days that an acceptance has left.
    private int _accepted;

    /// <summary>The lowest numbers, one signal after the other.</summary>
    public float[] Lows { get; } = Row.Unknown<float>(length);

    /// <summary>The highest numbers, in the same order.</summary>
    public float[] Highs { get; } = Row.Unknown<float>(length);

    /// <summary>True if people have marked the day's alarm as usual.</summary>
    public bool IsAccepted => _accepted > 0;

    /// <summary>How many days have ended since.</summary>
    public int DaysAgo => _age;

    /// <summary>True before the day's first window.</summary>
    public bool IsEmpty => _fromTicks > _toTicks;

    /// <summary>True if a signal of a value has come on this day.</summary>
    public bool Has(int at) => float.IsFinite(Highs[at] - Lows[at]);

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

    /// <summary>Replaces a gross extreme by an ordinary number, until the day is accepted.</summary>
    public void Withhold(int at, bool isHigh, double ordinary)
    {
        var place = isHigh ? length + at : at;
        _withheld.Add(new(place, Extreme(place)));
        Extreme(place) = (float)ordinary;
    }

    /// <summary>Puts back the withheld extremes of some values.</summary>
    public void Release(Func<int, bool> isMeant)
    {
        var count = length / BandSignals.Signals;
        _withheld.FindAll(gross => isMeant(gross.At % count)).ForEach(gross => Extreme(gross.At) = gross.Number);
        _withheld.RemoveAll(gross => isMeant(gross.At % count));
    }

    /// <summary>Marks the day's alarm as usual. Each jump then also counts in the opposite direction, so the return is usual too.</summary>
    /// <remarks>That holds for a few days, so a fault that has passed is found again.</remarks>
    /// <param name="isMeant">True for a value whose gross extremes are accepted too.</param>
    public void Accept(Func<int, bool> isMeant)
    {
        var count = length / BandSignals.Signals;
        Release(isMeant);
        _accepted = _accepted == ForGood ? ForGood : ForGood + DaysAccepted;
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

        if (++_age >= DaysWithheld)
        {
            _withheld.Clear();
        }
    }

    /// <summary>True if the period overlaps the time from the day's first window to its last.</summary>
    public bool Overlaps(DateTimeOffset from, DateTimeOffset to) => from.UtcTicks <= _toTicks && to.UtcTicks >= _fromTicks;

    /// <inheritdoc cref="DailyChecks.Walk"/>
    /// <param name="hasSameValues">False if the stored values have other places. What was withheld is lost then.</param>
    public void Walk(StateWalk state, bool hasSameValues)
    {
        state.Number(ref _fromTicks);
        state.Number(ref _toTicks);
        _accepted = state.Count(_accepted, ForGood + DaysAccepted);
        state.OfValues<float>(Lows, BandSignals.Signals);
        state.OfValues<float>(Highs, BandSignals.Signals);
        if (state.Version >= DailyChecks.WithFar)
        {
            state.Number(ref _age);
            state.List(_withheld);
            _withheld.RemoveAll(gross => !hasSameValues || gross.At < 0 || gross.At >= 2 * length);
        }
    }

    private ref float Extreme(int place) => ref place < length ? ref Lows[place] : ref Highs[place - length];

    // This is stored as it lies in memory, so its members keep their order.
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Gross(int At, float Number);
}
