using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Writes the monitors from a host's code as items of the key <c>monitors</c>.</summary>
internal static class MonitorList
{
    public static SpecNode ItemOf(MonitorSettings monitor)
    {
        var item = JsonSerializer.SerializeToNode(monitor, HostedMonitorJson.Default.MonitorSettings);
        if (monitor.Alarm is { HasClearAfter: false })
        {
            // Without this key, the time for unusual behaviour follows the length of a window.
            item?["alarm"]?.AsObject().Remove("clearAfter");
        }

        var json = Encoding.UTF8.GetBytes($"{item?.ToJsonString()}");
        return JsonSpecReader.Read(json, "AddMonitor", new())!; // The JSON was just serialized, so Read does not return null.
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
