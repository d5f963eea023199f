using FlameEdge.Mqtt.Access;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>What the embedded broker keeps for one client id. <see cref="BrokerSessions"/> guards it with its lock.</summary>
internal sealed class BrokerSession(string id, SessionQueue queue)
{
    public string Id { get; } = id;

    public SessionQueue Queue { get; } = queue;

    public HashSet<string> Filters { get; } = new(StringComparer.Ordinal);

    /// <summary>The ids of the client's messages with QoS 2 that it has not released yet.</summary>
    public HashSet<ushort> Unreleased { get; } = [];

    /// <summary>Null if the broker asks for no login.</summary>
    public UserAccess? Rights { get; set; }

    /// <summary>Null while the client is away.</summary>
    public BrokerConnection? Connection { get; set; }

    /// <summary>The timestamp at which the client left, and how long the session lasts from then.</summary>
    public (long Left, TimeSpan Expiry) Absence { get; set; }
}
