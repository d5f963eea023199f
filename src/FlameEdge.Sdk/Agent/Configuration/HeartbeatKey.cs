using FlameEdge.Live.Notifying;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>Reads the key <c>heartbeat</c>.</summary>
internal static class HeartbeatKey
{
    public const string Name = "heartbeat";
    private const string Every = "every";

    /// <summary>Puts the heartbeat into the settings. Returns the fault, or null.</summary>
    public static string? Apply(string _, SpecNode node, AgentSettings to)
    {
        var entry = new AddressEntry(node);
        if (entry.File() is not { } file)
        {
            return $"is not valid, but must be an object with '{AddressEntry.UrlFile}'; the address is a secret and belongs in that file";
        }

        if (
            !Durations.TryParse(entry.Word(Every) ?? "1m", out var every)
            || every < TimeSpan.FromSeconds(10)
            || every > TimeSpan.FromDays(1)
        )
        {
            return $"has a wrong '{Every}'; write a time from 10s to 24h, such as 5m";
        }

        to.Heartbeat = new(file.Path, every);
        return entry.OtherThan(AddressEntry.UrlFile, Every);
    }
}
