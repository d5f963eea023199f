using FlameEdge.Live;
using FlameEdge.Watching;

namespace FlameEdge;

/// <summary>A device that an agent monitors.</summary>
public sealed record LiveDevice
{
    /// <summary>The agent.</summary>
    public required string Agent { get; init; }

    /// <summary>Its telemetry dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>The device as topics name it; <c>all</c> for all devices of the dataset together.</summary>
    public required string Id { get; init; }

    /// <summary>The device's own name, which may be any text.</summary>
    public string Name => State.Device;

    /// <summary>What it shows.</summary>
    public required LiveState State { get; init; }

    /// <summary>Why it needs attention; null where it does not.</summary>
    public LiveAlarm? Alarm { get; init; }

    /// <summary>What people are asked about it; null where nothing is open.</summary>
    public LiveQuestion? Question { get; init; }

    /// <summary>The last answer or command that its agent has refused, until another one takes effect; null for none.</summary>
    public LiveRefusal? Refusal { get; init; }

    /// <summary>True while its agent is lost. The other values are then out of date.</summary>
    public bool IsLost { get; init; }

    /// <summary>True while it sends without an alarm, and its agent does not yet know what is usual for it.</summary>
    /// <remarks><see cref="LiveState.LearningUntil"/> has the expected end.</remarks>
    public bool IsLearning { get; init; }

    /// <summary>True if the agent does not monitor it any more. It comes no more after that.</summary>
    public bool IsGone { get; init; }

    /// <summary>Where its messages stand.</summary>
    internal DeviceId Key => new(new(Agent), Dataset, Id);

    /// <summary>A device as its messages show it.</summary>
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
            IsLearning = device.IsLearning,
            IsGone = device.Condition == DeviceCondition.Gone,
        };
}
