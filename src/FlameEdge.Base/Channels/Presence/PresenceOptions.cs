namespace FlameEdge.Channels.Presence;

/// <summary>The grace periods after which a missing peer counts as having left.</summary>
public sealed class PresenceOptions
{
    /// <summary>
    /// How long a lost agent may take to return before its workers count as having left. This covers a quick restart, and a short cut.
    /// </summary>
    public TimeSpan LostGrace { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a peer may take to appear again after this process has reconnected. This covers a broker that restarted without its
    /// retained messages.
    /// </summary>
    public TimeSpan ReturnGrace { get; set; } = TimeSpan.FromSeconds(30);
}
