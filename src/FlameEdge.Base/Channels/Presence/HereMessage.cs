using System.Text.Json.Serialization;

namespace FlameEdge.Channels.Presence;

/// <summary>A worker tells one agent that it is on a channel, or that it has left.</summary>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Alive">The life sign of its agent.</param>
/// <param name="Number">Grows with each change of the note. Readers ignore a lower number of the same session.</param>
internal sealed record HereMessage(string Worker, AliveNote Alive, long Number)
{
    /// <summary>What the worker announces. Missing if it has left.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HereNote? Note { get; init; }

    /// <summary><c>true</c> if the agent's workers on this channel must answer with their presence. Missing otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Asks { get; init; }

    /// <summary>The last will of another agent of the job. Only a controller sends it, to an agent behind a bridge.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ForwardedWill? Will { get; init; }
}
