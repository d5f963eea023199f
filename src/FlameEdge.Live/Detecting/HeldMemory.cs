namespace FlameEdge.Live.Detecting;

/// <summary>A <see cref="HeldState"/> on disk.</summary>
/// <param name="OnSeconds">How long the condition had lasted; null if the state was off.</param>
/// <param name="ChangingSeconds">How long a change had been pending; null if none was.</param>
internal sealed record HeldMemory(double? OnSeconds = null, double? ChangingSeconds = null)
{
    /// <summary>A state that is on, for a time that is not known.</summary>
    public static HeldMemory On { get; } = new(0);
}
