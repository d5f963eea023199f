using FlameEdge.Topology;

namespace FlameEdge.Tasklets.Messages;

/// <summary>A message that has arrived, and that the role has not received yet.</summary>
internal sealed record UnreadMessage(WorkerId From, string Type, byte[] Body);
