using System.Net;

namespace FlameEdge.Mqtt.Direct;

/// <summary>How agents reach each other without the broker, on channels with the backend <c>tcp</c>.</summary>
public sealed class DirectOptions
{
    /// <summary>
    /// The address that peers connect to, as <c>host</c>, or <c>host:port</c> for a forwarded port. If null, the local address that reaches
    /// the broker is used.
    /// </summary>
    public string? Announce { get; set; }

    /// <summary>The address to listen on; null for the one by which this agent reaches the broker.</summary>
    public IPAddress? Listen { get; set; }

    /// <summary>The first port to try to listen on; 0 for any that is free.</summary>
    public int FirstPort { get; set; }

    /// <summary>The last port to try.</summary>
    public int LastPort { get; set; }

    /// <summary>How long one attempt to connect may take.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The timeout for two connected agents to authenticate each other. It also limits the wait for the presence of a peer that connects
    /// before it is announced.
    /// </summary>
    public TimeSpan HandshakeTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of incoming handshakes at the same time. Further connections are closed.</summary>
    public int MaximumHandshakes { get; set; } = 64;

    /// <summary>The time between two heartbeats on a connection.</summary>
    public TimeSpan HeartbeatEvery { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>A connection is closed if nothing arrives for this time, or if writing 64 KiB takes longer.</summary>
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// First pause before an agent that was not reached is tried again; doubled, with jitter, up to <see cref="RetryAtMost"/>.
    /// </summary>
    public TimeSpan RetryAfter { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The longest pause between attempts.</summary>
    public TimeSpan RetryAtMost { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The bytes of bulk packets that may wait for one agent. Further packets are dropped, and the receiver requests them again.
    /// </summary>
    public long QueueBytes { get; set; } = 16 * 1024 * 1024;

    /// <summary>The bytes of bulk packets that may wait for all agents together.</summary>
    public long TotalQueueBytes { get; set; } = 64 * 1024 * 1024;

    /// <summary>Returns a copy that can be changed independently.</summary>
    internal DirectOptions Copy() => (DirectOptions)MemberwiseClone();
}
