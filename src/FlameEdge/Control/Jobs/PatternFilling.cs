using System.ComponentModel;
using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Puts what agents have on board in the place of a job's patterns, as a controller does.</summary>
public static class PatternFilling
{
    /// <summary>The job with these datasets, each known by its name alone; null where its patterns stand for none of them, or it cannot work with them.</summary>
    [Obsolete("Use the overload that takes agents: devices may use the same name for data of their own.")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static JobSpec? Fill(JsonElement text, IReadOnlyList<DatasetOnBoard> onBoard) =>
        JobText.Read(JobText.Fill(text, [.. onBoard.DistinctBy(dataset => dataset.Name).Select(JoinedDataset.Of)]), new());

    /// <summary>The job with what these agents have on board; null where its patterns stand for none of it, or it cannot work with it.</summary>
    public static JobSpec? Fill(JsonElement text, IEnumerable<AgentBirth> agents)
    {
        var joined = Join(text, agents).Joined;
        return JobText.OnDevices(JobText.Read(JobText.Fill(text, joined), new()), joined, new Dictionary<string, string>());
    }

    /// <summary>A line where an agent of the first release has a dataset whose name another agent uses too, so that it cannot take part; null where there is none.</summary>
    public static string? Warning(JsonElement text, IEnumerable<AgentBirth> agents) =>
        BoardMembers.Warning([.. Join(text, agents).LeftOut]);

    /// <summary>The job with an example in the place of each pattern, for its model and training; null where it cannot work.</summary>
    public static JobSpec? Example(JsonElement text) => JobText.Check(text, [], new());

    private static (List<JoinedDataset> Joined, List<string> LeftOut) Join(JsonElement text, IEnumerable<AgentBirth> agents) =>
        BoardMembers.Join([], new DatasetNames(JobText.OwnDatasets(text)), JobText.Patterns(text), JobText.IsLive(text), agents);
}
