using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>An agent's properties, from measurements and from local and remote configuration. A change replaces the whole record.</summary>
internal sealed record AgentFacts
{
    /// <summary>The birth message that the agent publishes. The agent sets the incarnation itself.</summary>
    public required AgentBirth Birth { get; init; }

    /// <summary>Datasets on board by name, for jobs that only name them.</summary>
    public IReadOnlyDictionary<DatasetId, DatasetSpec> Datasets { get; init; } = new Dictionary<DatasetId, DatasetSpec>();

    /// <summary>The files that the gateway's own configuration declares.</summary>
    public DeclaredFiles Declared { get; init; } = DeclaredFiles.None;

    /// <summary>Datasets that are collected here while the agent runs, for jobs that only name them.</summary>
    public IReadOnlySet<DatasetId> Collected { get; init; } = new HashSet<DatasetId>();

    /// <summary>The outcome of the remote configuration; null if the agent has none.</summary>
    public ConfigReport? Config { get; init; }

    /// <summary>A problem with the agent's datasets that a person must correct; null if there is none.</summary>
    internal string? Alert { get; init; }
}
