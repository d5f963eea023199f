using System.Text.Json.Serialization;

namespace FlameEdge.Channels;

/// <summary>The end of a connection to the broker.</summary>
/// <param name="Time">When the agent noticed it.</param>
/// <param name="Reason">The cause, as text for people.</param>
public sealed record ConnectionLoss([property: JsonConverter(typeof(UtcSeconds))] DateTimeOffset Time, string Reason);
