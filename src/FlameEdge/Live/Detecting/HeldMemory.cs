namespace FlameEdge.Live.Detecting;

/// <summary>A <see cref="HeldState"/> on disk.</summary>
/// <param name="OnSeconds">How long its reason had lasted; null if it was off.</param>
/// <param name="ChangingSeconds">How long it had been about to change; null if it was not.</param>
internal sealed record HeldMemory(double? OnSeconds = null, double? ChangingSeconds = null)
{
    /// <summary>A state that is on, for a time that is not known.</summary>
    public static HeldMemory On { get; } = new(0);
}
