using FlameEdge.Topology;

namespace FlameEdge.Tasklets.Messages;

/// <summary>A message with its sender.</summary>
/// <typeparam name="T">The type of the message.</typeparam>
/// <param name="From">The worker that sent it. Send a reply to this worker.</param>
/// <param name="Message">The message.</param>
public readonly record struct Received<T>(WorkerId From, T Message);
