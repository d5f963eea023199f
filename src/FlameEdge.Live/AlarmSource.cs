using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Live;

/// <summary>The source of an alarm: a device of a dataset, or an agent as a whole.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Dataset">The dataset; null for the agent as a whole.</param>
/// <param name="Level">The device as a topic level.</param>
internal sealed record AlarmSource(string Agent, string? Dataset = null, string? Level = null)
{
    /// <summary>The device's own name.</summary>
    public string? Device { get; init; }

    /// <summary>Where the device is; null if that is not known.</summary>
    public string? Place { get; init; }

    /// <summary>True for all devices of a dataset together.</summary>
    public bool IsShared { get; init; }

    /// <summary>For an alarm of the sender about itself, what it concerns, such as <c>broker</c>.</summary>
    public string? Subject { get; init; }

    /// <summary>The job that a controller's message concerns; null for none.</summary>
    public string? Job { get; init; }

    /// <summary>The source's key in the state store.</summary>
    [JsonIgnore]
    public string Key =>
        Subject is not null ? $"own.{Subject}.alarm"
        : Dataset is null ? Agent
        : $"{Dataset}.{Level}";

    /// <summary>The source's name in messages.</summary>
    [JsonIgnore]
    public string Name => (Level == LiveTopic.All && Device is null or LiveTopic.All ? Dataset : Device) ?? Agent;
}
