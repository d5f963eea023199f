using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>A key of the agent's configuration.</summary>
/// <param name="Path">The key's path, such as <c>broker.url</c>. <c>labels.*</c> matches every key below <c>labels</c>.</param>
/// <param name="Default">The default, as readable text.</param>
/// <param name="Meaning">The key's description, with its unit.</param>
/// <param name="Read">Puts a value into the settings.</param>
internal sealed record ConfigKey(string Path, string Default, string Meaning, Action<FieldValue, AgentSettings> Read)
{
    /// <summary>True if the retained <c>config</c> topic may set the key.</summary>
    public bool IsRemote { get; init; }

    /// <summary>True if a change takes effect only at the next start.</summary>
    public bool NeedsRestart { get; init; }

    /// <summary>True for a key whose value is a list or a mapping, taken from one layer as a whole.</summary>
    public bool IsTree { get; init; }

    /// <summary>True if the value may be a secret, which no message may show.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Puts a value into the settings, and returns its problems. The settings keep those of sensors and monitors.</summary>
    public IReadOnlyList<SpecProblem> Apply(string path, SpecNode node, AgentSettings to)
    {
        var problems = new SpecProblems();
        Read(FieldValue.Of(path, node, problems, IsSecret), to);
        return problems.All;
    }

    /// <summary>True if <paramref name="path"/> matches this key.</summary>
    public bool Is(string path) =>
        Path.EndsWith(".*", StringComparison.Ordinal)
            ? path.StartsWith(Path[..^1], StringComparison.Ordinal) && path.Length > Path.Length - 1
            : string.Equals(path, Path, StringComparison.Ordinal);
}
