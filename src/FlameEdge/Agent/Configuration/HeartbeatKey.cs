using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>Reads the key <c>heartbeat</c>.</summary>
internal static class HeartbeatKey
{
    public const string Name = "heartbeat";

    /// <summary>Puts the heartbeat into the settings.</summary>
    public static void Read(FieldValue value, AgentSettings to)
    {
        if (NotifyKey.Open(value, NotifyKey.UrlFile, "every") is var (fields, _, path))
        {
            var every = NotifyKey.TimeOf(fields.Given("every"), IsFit, "a time from 10s to 24h, such as 5m");
            to.Heartbeat = new(path, every ?? TimeSpan.FromMinutes(1));
        }
    }

    private static bool IsFit(TimeSpan every) => every >= TimeSpan.FromSeconds(10) && every <= TimeSpan.FromDays(1);
}
