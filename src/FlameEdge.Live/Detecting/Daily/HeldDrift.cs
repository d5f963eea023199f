namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Keeps the drift of one value in alarm until the value is back, or has stayed at its new level for a week.</summary>
internal sealed class HeldDrift
{
    /// <summary>A value is back if it is less than this part of its drift from its old level.</summary>
    public const double Back = 1.0 / 3;

    // A drift goes on if it grows by this part.
    private const double Growth = 0.1;
    private const double DaysToSettle = 7;

    // The stored numbers: the value's index plus 1, the largest change so far, and the days since the change has grown.
    private int _number;
    private double _largest;
    private double _days;

    /// <summary>The index of the value; -1 without a drift.</summary>
    public int Value => _number - 1;

    /// <summary>True while the drift is in alarm.</summary>
    public bool IsOn => _number > 0 && !HasSettled;

    /// <summary>True from the end of a drift at a new level until <see cref="Clear"/>.</summary>
    public bool HasSettled => _number > 0 && _days >= DaysToSettle;

    /// <summary>Begins a drift.</summary>
    /// <param name="change">How far the value has moved.</param>
    public void Begin(int value, double change) => (_number, _largest, _days) = (value + 1, change, 0);

    /// <summary>Follows the level of the last days.</summary>
    /// <param name="change">How far the value has moved.</param>
    /// <param name="days">The time since the last call; 0 during a known fault, which never becomes a new level.</param>
    public void Follow(double change, double days)
    {
        var hasGrown = change / _largest > 1 + Growth;
        _largest = hasGrown ? change : _largest;
        _days = hasGrown ? 0 : _days + days;
    }

    /// <summary>A change as a part of the largest one.</summary>
    public double PartOf(double change) => change / _largest;

    /// <summary>Forgets the drift, or only one that has ended at a new level.</summary>
    public void Clear(bool onlySettled = false) => _number = onlySettled && !HasSettled ? _number : 0;

    /// <inheritdoc cref="DailyChecks.Walk"/>
    /// <param name="count">The number of values; 0 to forget the stored drift.</param>
    public void Walk(StateWalk state, int count)
    {
        state.Number(ref _number);
        state.Number(ref _largest);
        state.Number(ref _days);
        _number = _number > 0 && _number <= count ? _number : 0;
    }
}
