using FlameEdge.Live;

namespace FlameEdge;

/// <summary>A window of a device's telemetry that its agent has stored, or the mean of several, such as those of a minute.</summary>
/// <param name="Time">When the window, or one of the several, was complete, by the agent's clock.</param>
/// <param name="Values">The values by name, such as <c>vibration.x std</c>. A missing value is NaN.</param>
/// <param name="Usual">
/// The usual range of each value that has one, in the device's present mode. All windows of one response share this object.
/// </param>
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

    /// <summary>The false alarms that the device remembers. All windows of one reply have the same list.</summary>
    public IReadOnlyList<LiveFalseAlarm> FalseAlarms { get; init; } = [];

    /// <summary>
    /// The classes that people can use in an answer. Empty if there are none or the agent does not report them. All windows of one response
    /// share this list.
    /// </summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>The usual ranges of the mode that the device was in at this window; null if the agent reports none.</summary>
    internal IReadOnlyDictionary<string, (double Low, double High)>? UsualThen { get; init; }

    /// <summary>The lowest and the highest of each value; null if no window of the reply is a mean.</summary>
    internal IReadOnlyDictionary<string, (double Low, double High)>? Extremes { get; init; }

    /// <summary>The changes of the states that the device sends, oldest first.</summary>
    internal IReadOnlyList<LiveStateChange> Changes { get; init; } = [];

    /// <summary>The hours from <see cref="Time"/> on that the values are means of; null for a single window.</summary>
    internal int? Hours { get; init; }

    /// <summary>For how many days the agent stores hourly figures; null if it stores none.</summary>
    internal int? Days { get; init; }

    /// <summary>The states that tell how the machine worked, such as <c>RUN</c>; null for none.</summary>
    internal string? Mode { get; init; }

    /// <summary>The names and units of the fields, by field; null if the agent reports none.</summary>
    internal IReadOnlyDictionary<string, LiveField>? Shown { get; init; }
}
