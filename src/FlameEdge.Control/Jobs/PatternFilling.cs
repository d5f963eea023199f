using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Replaces a job's patterns with the datasets that agents have on board, as a controller does.</summary>
internal static class PatternFilling
{
    /// <summary>
    /// The job with the datasets and labels that these agents have. Null if its patterns match none, or the job is invalid with them.
    /// </summary>
    public static JobSpec? Fill(JsonElement text, IEnumerable<AgentBirth> agents) => Read(text, [.. agents]).Reading.Job;

    /// <summary>
    /// A warning if an agent with matching data cannot take part, or the job waits for an agent or a label; otherwise null.
    /// </summary>
    public static string? Warning(JsonElement text, IEnumerable<AgentBirth> agents)
    {
        var (reading, leftOut) = Read(text, [.. agents]);
        return leftOut ?? (reading.Unlabelled is null ? reading.Warning : reading.Fault);
    }

    /// <summary>
    /// The job with an example dataset for each pattern, to read its model and training settings. Null if the job is invalid.
    /// </summary>
    public static JobSpec? Example(JsonElement text) => JobText.Check(text, [], new());

    private static (JobReading Reading, string? LeftOut) Read(JsonElement text, List<AgentBirth> agents)
    {
        var patterns = JobText.Patterns(text);
        var labels = new GroupLabels(text, new(text));
        var (joined, leftOut) = BoardMembers.Join([], new(JobText.OwnDatasets(text)), patterns, JobText.IsLive(text), labels, agents);
        JobRecord record = new()
        {
            Job = string.Empty,
            Generation = string.Empty,
            Text = text,
            IsByDevice = true,
            Joined = joined,
        };
        var reading = new JobReading(record, patterns);
        if (reading.Unlabelled is { } job)
        {
            var births = agents.ToLookup(static birth => birth.Agent, StringComparer.Ordinal);
            record.InheritedLabels = labels.Collect(job, agent => births[agent].FirstOrDefault());
            reading = new(record, patterns);
        }

        return (reading, leftOut);
    }
}
