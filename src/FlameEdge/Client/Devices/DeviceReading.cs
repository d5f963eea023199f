using FlameEdge.Client.Jobs;
using FlameEdge.Live;

namespace FlameEdge.Client.Devices;

/// <summary>A watched device, as its retained messages and its agent's alive message show it.</summary>
/// <param name="Id">The device's agent, dataset and topic level.</param>
internal sealed record DeviceReading(DeviceId Id)
{
    /// <summary>The device's state; null if there is no retained state.</summary>
    public Posted<LiveState>? State { get; init; }

    /// <summary>The device's alarm, if any. A newer state without an alarm ends it, because a deletion can get lost.</summary>
    public Posted<LiveAlarm>? Alarm
    {
        get => State?.Value is { Alarm: false } state && state.Time > (field?.Value.Renewed ?? field?.Value.Time) ? null : field;
        init;
    }

    /// <summary>The open question about the device; null if there is none.</summary>
    public Posted<LiveQuestion>? Question { get; init; }

    /// <summary>The last request that the agent has refused. Null if there is none, or if a later one has taken effect.</summary>
    public Posted<LiveRefusal>? Refusal { get; init; }

    /// <summary>Whether the agent is connected. Unless it is online, the device's current state is unknown.</summary>
    public SenderState AgentState { get; init; }

    public bool IsLost => AgentState == SenderState.Lost;

    /// <summary>The device's own name, which may be any text.</summary>
    public string Name => State?.Value.Device ?? Id.Device;

    /// <summary>The condition that follows from the messages.</summary>
    public DeviceCondition Condition =>
        this switch
        {
            { State: null, Alarm: null, Question: null } => DeviceCondition.Gone,
            { AgentState: not SenderState.Online } => DeviceCondition.Unknown,
            { Alarm: not null } or { State.Value.Alarm: true } => DeviceCondition.Alarm,
            { State.Value.Paused: not null } => DeviceCondition.Paused,
            { State.Value.Silent: true } => DeviceCondition.Silent,
            _ => DeviceCondition.Ok,
        };

    /// <summary>True while the device sends data without an alarm and its agent is still learning its usual values.</summary>
    public bool IsLearning => this is { Condition: DeviceCondition.Ok, State.Value.LearningUntil: not null };

    /// <summary>The alarm's text without the device's name; empty if there is no alarm.</summary>
    public string Text =>
        State?.Value is { Text.Length: > 0 } state ? state.Text
        : Alarm?.Value.Text is not { } text ? string.Empty
        : text.StartsWith($"{Name}: ", StringComparison.Ordinal) ? text[(Name.Length + 2)..]
        : text;
}
