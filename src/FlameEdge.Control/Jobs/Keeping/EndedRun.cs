using System.Text.Json.Serialization;

namespace FlameEdge.Control.Jobs.Keeping;

/// <summary>A run of a job whose folder is still on some agents.</summary>
/// <param name="Name">The folder's name.</param>
/// <param name="Agents">The agents that may have it.</param>
/// <param name="IsUnwanted">True if they should delete it. Until then it waits for a later run with a model.</param>
internal sealed record EndedRun(string Name, HashSet<string> Agents, bool IsUnwanted)
{
    /// <summary>True if it had completed when another run took its place.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCompleted { get; init; }

    /// <summary>True if it names the copies of a repeating job's rows. They stay until the job is deleted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSeries { get; init; }

    public bool IsOf(string job) => Name.StartsWith($"{job}.", StringComparison.Ordinal);
}
