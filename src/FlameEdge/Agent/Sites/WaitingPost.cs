using FlameEdge.Channels;

namespace FlameEdge.Agent.Sites;

/// <summary>A message of the monitors that waits for a broker.</summary>
/// <param name="Payload">Null to delete the retained message.</param>
/// <param name="Connection">The number of the only connection that may carry it; null for any.</param>
internal readonly record struct WaitingPost(LiveTopic Topic, byte[]? Payload, int? Connection);
