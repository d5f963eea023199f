namespace FlameEdge.Mqtt.Direct;

/// <summary>A packet that waits for a peer.</summary>
/// <param name="Topic">The packet's MQTT topic. On a direct connection it also names the sender and the receiver.</param>
/// <param name="Relays">The topics that reach the same workers through the broker.</param>
/// <param name="Packet">The packet's bytes.</param>
/// <param name="IsBulk">True if the packet may wait behind other bulk packets.</param>
internal sealed record QueuedPacket(string Topic, IReadOnlyList<string> Relays, SharedPacket Packet, bool IsBulk);
