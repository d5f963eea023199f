using System.ComponentModel;
using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Replaces a job's patterns with the datasets that agents have on board, as a controller does.</summary>
public static class PatternFilling
{
    /// <summary>
    /// The job with these datasets, each identified by its name alone. Null if its patterns match none, or the job is invalid with them.
    /// </summary>
    [Obsolete("Use the overload that takes agents: gateways may use the same name for data of their own.")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static JobSpec? Fill(JsonElement text, IReadOnlyList<DatasetOnBoard> onBoard) =>
        JobText.Read(JobText.Fill(text, [.. onBoard.DistinctBy(dataset => dataset.Name).Select(JoinedDataset.Of)]), new());

    /// <summary>
    /// The job with the datasets that these agents have on board. Null if its patterns match none, or the job is invalid with them.
    /// </summary>
    public static JobSpec? Fill(JsonElement text, IEnumerable<AgentBirth> agents)
    {
        var joined = Join(text, agents).Joined;
        return JobText.OnDevices(JobText.Read(JobText.Fill(text, joined), new()), joined, new Dictionary<string, string>());
    }

    /// <summary>
    /// A warning if an agent of the first release cannot take part because another agent uses the same dataset name; otherwise null.
    /// </summary>
    public static string? Warning(JsonElement text, IEnumerable<AgentBirth> agents) =>
        BoardMembers.Warning([.. Join(text, agents).LeftOut]);

    /// <summary>
    /// The job with an example dataset for each pattern, to read its model and training settings. Null if the job is invalid.
    /// </summary>
    public static JobSpec? Example(JsonElement text) => JobText.Check(text, [], new());

    private static (List<JoinedDataset> Joined, List<string> LeftOut) Join(JsonElement text, IEnumerable<AgentBirth> agents) =>
        BoardMembers.Join([], new DatasetNames(JobText.OwnDatasets(text)), JobText.Patterns(text), JobText.IsLive(text), agents);
}
