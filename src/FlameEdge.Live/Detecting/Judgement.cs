namespace FlameEdge.Live.Detecting;

/// <summary>How unusual a window is.</summary>
/// <param name="Score">
/// The window's distance from the nearest mode: 1 is at the end of a value's usual range, and 2 is twice as far from its middle.
/// </param>
/// <param name="OfLimit">The score as a fraction of the alarm limit; null on the first day.</param>
/// <param name="Mode">The nearest mode's place in the list; it changes when the modes are fitted anew.</param>
internal readonly record struct Judgement(double Score, double? OfLimit, int Mode);

/// <summary>The usual range and the alarm limits of one value of a window.</summary>
/// <param name="Value">The value's index in the window.</param>
/// <param name="Is">The value in the window; NaN if it is missing.</param>
/// <param name="Low">The lower end of the usual range.</param>
/// <param name="High">The upper end of the usual range.</param>
/// <param name="Limit">The limit of <c>range</c>; null on the first day.</param>
internal readonly record struct UsualRange(int Value, double Is, double Low, double High, double? Limit)
{
    /// <summary>A higher value raises an alarm if it lasts.</summary>
    public double? AlarmAbove => ((Low + High) / 2) + (Limit * ((High - Low) / 2));

    /// <summary>A lower value raises an alarm if it lasts.</summary>
    public double? AlarmBelow => ((Low + High) / 2) - (Limit * ((High - Low) / 2));
}
