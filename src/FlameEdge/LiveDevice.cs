using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Live;

namespace FlameEdge;

/// <summary>A device that an agent monitors.</summary>
public sealed record LiveDevice
{
    /// <summary>The name of the agent that monitors the device.</summary>
    public required string Agent { get; init; }

    /// <summary>The name of the device's telemetry dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>The device's identifier in topics; <c>all</c> for all devices of the dataset together.</summary>
    public required string Id { get; init; }

    /// <summary>The device's own name, which may be any text.</summary>
    public string Name => State.Device;

    /// <summary>The current state of the device.</summary>
    public required LiveState State { get; init; }

    /// <summary>The device's alarm; null if there is none.</summary>
    public LiveAlarm? Alarm { get; init; }

    /// <summary>The open question about the device; null if there is none.</summary>
    public LiveQuestion? Question { get; init; }

    /// <summary>The last answer or command that the agent has refused. Null if there is none, or if a later one has taken effect.</summary>
    public LiveRefusal? Refusal { get; init; }

    /// <summary>True while the device's agent is lost. The other values are then out of date.</summary>
    public bool IsLost { get; init; }

    /// <summary>
    /// True after the client's reconnect, until the device's agent has reported or counts as lost. The other values may be out of date.
    /// </summary>
    public bool IsInDoubt { get; init; }

    /// <summary>True while the device sends data without an alarm and its agent is still learning its usual values.</summary>
    /// <remarks><see cref="LiveState.LearningUntil"/> has the expected end.</remarks>
    public bool IsLearning { get; init; }

    /// <summary>True if the agent no longer monitors the device. This is the device's last item in the stream.</summary>
    public bool IsGone { get; init; }

    /// <summary>The key that identifies the device's topics.</summary>
    internal DeviceId Key => new(new(Agent), Dataset, Id);

    /// <summary>Creates a device from its latest messages.</summary>
    internal static LiveDevice Of(DeviceReading device) =>
        new()
        {
            Agent = device.Id.Agent.Value,
            Dataset = device.Id.Dataset,
            Id = device.Id.Device,
            State = device.State?.Value
                ?? new() { Device = device.Id.Device, Since = device.Alarm?.Value.Time ?? device.Question?.Value.Time ?? default },
            Alarm = device.Alarm?.Value,
            Question = device.Question?.Value,
            Refusal = device.Refusal?.Value,
            IsLost = device.IsLost,
            IsInDoubt = device.AgentState == SenderState.Unknown,
            IsLearning = device.IsLearning,
            IsGone = device.Condition == DeviceCondition.Gone,
        };
}
