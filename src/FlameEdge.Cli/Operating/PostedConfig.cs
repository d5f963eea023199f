using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Operating;

/// <summary>What is posted as an agent's configuration.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Json">The text without its signature; empty for none.</param>
/// <param name="IsUp">Whether the agent is there.</param>
/// <param name="Hash">The text that the agent has read last, as its state names it; empty or null for none.</param>
internal sealed record PostedConfig(string Agent, ReadOnlyMemory<byte> Json, bool IsUp, string? Hash)
{
    /// <summary>The text, if the broker still has all that the agent keeps to.</summary>
    /// <exception cref="TopologyException">The broker has lost it.</exception>
    public ReadOnlyMemory<byte> RequireWhole() =>
        Json.IsEmpty && !string.IsNullOrEmpty(Hash)
            ? throw new TopologyException(
                $"{Agent} uses a configuration that this broker no longer has, so single keys cannot be changed; nothing was posted. Post the whole text with --from FILE, or write a new one with --replace"
            )
            : Json;

    /// <summary>The text as a JSON object.</summary>
    /// <exception cref="TopologyException">It is none.</exception>
    public ReadOnlyMemory<byte> RequireObject()
    {
        var problems = new SpecProblems();
        return JsonSpecReader.Read(Json.Span, "config", problems) is SpecMapping
            ? Json
            : throw new TopologyException($"the configuration posted for {Agent} is not a JSON object; --replace writes a new text");
    }
}
