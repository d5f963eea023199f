using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Agent.Configuration;
using FlameEdge.Live.Settings;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Hosting;

/// <summary>Adds the monitors from a host's code to the key <c>monitors</c>.</summary>
internal static class MonitorList
{
    /// <param name="configured">The configured monitors; null for none.</param>
    /// <param name="added">The monitors that the host's code adds.</param>
    public static ConfigValue With(ConfigValue? configured, IEnumerable<MonitorSettings> added)
    {
        var items = added.Select(static monitor =>
            JsonSpecReader.Read(
                JsonSerializer.SerializeToUtf8Bytes(monitor, HostedMonitorJson.Default.MonitorSettings),
                "AddMonitor",
                new SpecProblems()
            )!
        ); // The JSON was just serialized, so Read does not return null.
        return new(
            new SpecSequence(new("AddMonitor"), [.. configured?.Node is SpecSequence list ? list.Items : [], .. items]),
            "code",
            "AddMonitor"
        );
    }
}

/// <summary>The source-generated JSON context for monitors.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(MonitorSettings))]
internal sealed partial class HostedMonitorJson : JsonSerializerContext;
