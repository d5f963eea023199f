namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Tracks which inputs a relation uses. A window counts only if it has all of them.</summary>
/// <param name="own">How many inputs are the device's own means. The peers' medians follow.</param>
/// <param name="count">The number of inputs.</param>
internal sealed class RelationInputs(int own, int count)
{
    // All peers may be idle for a weekend or a calm week.
    private const int DaysWithoutPeers = 7;
    private readonly bool[] _isLeftOut = new bool[count];
    private readonly long[] _seen = new long[count];
    private readonly int[] _missedDays = new int[count];
    private long _windows;

    /// <summary>Whether the relation uses an input.</summary>
    public bool IsUsed(int input) => !_isLeftOut[input];

    /// <summary>Notes which inputs a window has; true if it has all that are used.</summary>
    public bool Note(ReadOnlySpan<float> inputs)
    {
        var isWhole = true;
        _windows++;
        for (var input = 0; input < count; input++)
        {
            var isSeen = !float.IsNaN(inputs[input]);
            _seen[input] += isSeen ? 1 : 0;
            isWhole &= isSeen || !IsUsed(input);
        }

        return isWhole;
    }

    /// <summary>Drops inputs that were missing all day, and restores those that were in half of the day's windows.</summary>
    /// <param name="isFitted">False before a relation is learned. Then each input needs half of the windows.</param>
    public (bool HasLost, bool HasGained) EndDay(bool isFitted)
    {
        var hasLost = false;
        var hasGained = false;
        for (var input = 0; _windows > 0 && input < count; input++)
        {
            _missedDays[input] = _seen[input] == 0 ? _missedDays[input] + 1 : 0;
            var isUsed =
                IsUsed(input) && isFitted ? _missedDays[input] < (input < own ? 1 : DaysWithoutPeers) : 2 * _seen[input] >= _windows;
            hasLost |= IsUsed(input) && !isUsed;
            hasGained |= !IsUsed(input) && isUsed;
            _isLeftOut[input] = !isUsed;
        }

        Array.Clear(_seen);
        _windows = 0;
        return (hasLost, hasGained);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _windows);
        state.Numbers<bool>(_isLeftOut);
        state.Numbers<long>(_seen);
        state.Numbers<int>(_missedDays);
    }
}
