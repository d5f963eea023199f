using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>A line of an agent's log.</summary>
/// <param name="Time">When the agent logged it.</param>
/// <param name="Text">The line, in at most 200 characters.</param>
public sealed record AgentLogLine([property: JsonConverter(typeof(UtcSeconds))] DateTimeOffset Time, string Text);
