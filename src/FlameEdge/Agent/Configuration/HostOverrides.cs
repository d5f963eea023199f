using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>The agent settings that the hosting program controls.</summary>
internal sealed record HostOverrides
{
    private static readonly string[] s_kept = ["logLevel"];

    /// <summary>The datasets that the program's code provides.</summary>
    public required IReadOnlyDictionary<DatasetId, DatasetSpec> Datasets { get; init; }

    /// <summary>The host's MQTT options. They supply the values for which an agent has no key.</summary>
    public MqttOptions Mqtt { get; init; } = new();

    /// <summary>The passwords and addresses from the host's configuration and code.</summary>
    public HostSecrets Secrets { get; init; } = new();

    /// <summary>The reason why a key cannot be set; null if it can be set.</summary>
    public static string? RefusalOf(string path) =>
        s_kept.Contains(path) ? "the program that contains the agent sets this, under Logging:LogLevel:FlameEdge" : null;
}
