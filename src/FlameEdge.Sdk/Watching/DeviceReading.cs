using FlameEdge.Live;

namespace FlameEdge.Watching;

/// <summary>A watched device as its retained messages and its agent's life sign show it.</summary>
/// <param name="Id">Which device it is.</param>
internal sealed record DeviceReading(DeviceId Id)
{
    /// <summary>What it shows; null where nothing stands.</summary>
    public Posted<LiveState>? State { get; init; }

    /// <summary>Why it needs attention; null where it does not.</summary>
    public Posted<LiveAlarm>? Alarm { get; init; }

    /// <summary>What people are asked about it; null where nothing is open.</summary>
    public Posted<LiveQuestion>? Question { get; init; }

    /// <summary>The last request that its agent has refused, until another one takes effect; null for none.</summary>
    public Posted<LiveRefusal>? Refusal { get; init; }

    /// <summary>True while its agent is lost: what it shows now is unknown.</summary>
    public bool IsLost { get; init; }

    /// <summary>Its own name, which may be any text.</summary>
    public string Name => State?.Value.Device ?? Id.Device;

    /// <summary>How it is, in one word.</summary>
    public DeviceCondition Condition =>
        this switch
        {
            { State: null, Alarm: null, Question: null } => DeviceCondition.Gone,
            { IsLost: true } => DeviceCondition.Unknown,
            { Alarm: not null } or { State.Value.Alarm: true } => DeviceCondition.Alarm,
            { State.Value.Paused: not null } => DeviceCondition.Paused,
            { State.Value.Silent: true } => DeviceCondition.Silent,
            _ => DeviceCondition.Ok,
        };

    /// <summary>True while it sends without an alarm, and its agent does not yet know what is usual for it.</summary>
    public bool IsLearning => this is { Condition: DeviceCondition.Ok, State.Value.LearningUntil: not null };

    /// <summary>The alarm in words, without the device; empty without one.</summary>
    public string Text =>
        State?.Value is { Text.Length: > 0 } state ? state.Text
        : Alarm?.Value.Text is not { } text ? string.Empty
        : text.StartsWith($"{Name}: ", StringComparison.Ordinal) ? text[(Name.Length + 2)..]
        : text;
}
