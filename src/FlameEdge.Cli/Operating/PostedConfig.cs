using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Operating;

/// <summary>The configuration that is posted for an agent.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Json">The text without its signature; empty for none.</param>
/// <param name="IsUp">True if the agent is online.</param>
/// <param name="Hash">The hash of the text that the agent read last, from its state; empty or null for none.</param>
internal sealed record PostedConfig(string Agent, ReadOnlyMemory<byte> Json, bool IsUp, string? Hash)
{
    /// <summary>Returns the text, unless the agent uses a configuration that the broker no longer has.</summary>
    /// <exception cref="TopologyException">The broker has lost the agent's configuration.</exception>
    public ReadOnlyMemory<byte> RequireWhole() =>
        Json.IsEmpty && !string.IsNullOrEmpty(Hash)
            ? throw new TopologyException(
                $"{Agent} uses a configuration that this broker no longer has, so single keys cannot be changed; nothing was posted. "
                    + "Post the whole text with --from FILE, or write a new one with --replace"
            )
            : Json;

    /// <summary>Returns the text if it is a JSON object.</summary>
    /// <exception cref="TopologyException">The text is not a JSON object.</exception>
    public ReadOnlyMemory<byte> RequireObject()
    {
        var problems = new SpecProblems();
        return JsonSpecReader.Read(Json.Span, "config", problems) is SpecMapping
            ? Json
            : throw new TopologyException($"the configuration posted for {Agent} is not a JSON object; --replace writes a new text");
    }
}
