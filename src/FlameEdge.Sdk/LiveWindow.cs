using FlameEdge.Live;

namespace FlameEdge;

/// <summary>A window of a device's telemetry that its agent has stored.</summary>
/// <param name="Time">When the window was complete, by the agent's clock.</param>
/// <param name="Values">The values by name, such as <c>vibration.x std</c>. A missing value is NaN.</param>
/// <param name="Usual">The usual range of each value that has one. All windows of one response share this object.</param>
public sealed record LiveWindow(
    DateTimeOffset Time,
    IReadOnlyDictionary<string, double> Values,
    IReadOnlyDictionary<string, (double Low, double High)> Usual
)
{
    /// <summary>
    /// The device's states during the whole requested period, oldest first. Empty if the agent does not report them. All windows of one
    /// response share this list.
    /// </summary>
    public IReadOnlyList<LiveEarlierState> States { get; init; } = [];

    /// <summary>The periods that people have labelled, oldest first. All windows of one response share this list.</summary>
    public IReadOnlyList<LiveLabel> Labels { get; init; } = [];

    /// <summary>
    /// The classes that people can use in an answer. Empty if there are none or the agent does not report them. All windows of one response
    /// share this list.
    /// </summary>
    public IReadOnlyList<string> Classes { get; init; } = [];
}
