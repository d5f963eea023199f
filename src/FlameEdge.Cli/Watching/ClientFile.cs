using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Settings;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>Writes <c>flame-edge.json</c>, so that later commands need no address of the broker.</summary>
internal static class ClientFile
{
    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    /// <summary>Writes the file if there is none. Returns a warning if there is one for another broker.</summary>
    public static string? Keep(string path, MqttOptions mqtt, SmallFiles files)
    {
        if (!File.Exists(path))
        {
            var settings = new JsonObject(
                ClientSetting.Of(mqtt).Select(static one => KeyValuePair.Create(one.Setting.Key, (JsonNode?)one.Text))
            );
            files.Write(path, Encoding.UTF8.GetBytes($"{settings.ToJsonString(s_indented)}\n"));
            return null;
        }

        var named = SettingsFile.Read(path).FirstOrDefault(static setting => setting.Key.Option == "--broker").Value.Text;
        return named is not null && BrokerList.TryParse(named, out var list) && list.Addresses.SequenceEqual(mqtt.Brokers.Addresses)
            ? null
            : $"{path} does not name this broker, so other commands and the next start need --broker {mqtt.Brokers}";
    }
}
