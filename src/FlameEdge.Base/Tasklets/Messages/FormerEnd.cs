namespace FlameEdge.Tasklets.Messages;

/// <summary>The end of a peer's role, as an earlier run of this worker has stored it.</summary>
/// <param name="Incarnation">The peer's run that has ended.</param>
/// <param name="Messages">How many messages that run had sent to this worker.</param>
internal sealed record FormerEnd(long Incarnation, long Messages);
