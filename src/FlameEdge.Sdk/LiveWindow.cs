using FlameEdge.Live;

namespace FlameEdge;

/// <summary>A window of a device's telemetry, as its agent remembers it.</summary>
/// <param name="Time">When it was complete, by the agent's clock.</param>
/// <param name="Values">Its values by name, such as <c>vibration.x std</c>; NaN where one is missing.</param>
/// <param name="Usual">For each value with a known usual range its lowest and highest; the same object for all windows of an answer.</param>
public sealed record LiveWindow(
    DateTimeOffset Time,
    IReadOnlyDictionary<string, double> Values,
    IReadOnlyDictionary<string, (double Low, double High)> Usual
)
{
    /// <summary>What the device showed in all the time that was asked for, the oldest first; the same object for all windows of an answer. Empty if the agent does not say.</summary>
    public IReadOnlyList<LiveEarlierState> States { get; init; } = [];

    /// <summary>The times that people have given a class, the oldest first; the same object for all windows of an answer.</summary>
    public IReadOnlyList<LiveLabel> Labels { get; init; } = [];

    /// <summary>Classes that people can name in an answer; the same object for all windows of an answer. Empty if there are none, or the agent does not say.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];
}
