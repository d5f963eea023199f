using System.Text;
using System.Text.Json;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Builds a job's plan from the controller's document.</summary>
internal static class JobText
{
    private const int MaxWorkers = 1_000_000;

    /// <summary>The job with its workers as they are placed.</summary>
    /// <param name="dataFolder">The folder in which relative paths start.</param>
    /// <param name="kinds">The kinds that the agent's own program has registered.</param>
    /// <param name="slice">The slice that the document's workers come from, if any.</param>
    /// <exception cref="TopologyException">The job is invalid, or its workers do not fit it. The message has the first problem.</exception>
    public static JobPlan Read(JobDocument document, string dataFolder, KindCatalog kinds, JobSlice? slice = null)
    {
        var found = new SpecProblems();
        var root = JsonSpecReader.Read(Encoding.UTF8.GetBytes(document.Text.GetRawText()), $"job {document.Job}", found);
        var job = root is null ? null : JobReader.Read(root, dataFolder, [], programs: null, kinds.AmongOthers(), found);
        if (job is null || !found.IsEmpty)
        {
            throw new TopologyException(
                (found.All is [var first, ..] ? first.ToString() : "the job's text is not a valid job")
                    + (found.Count > 1 ? $" (and {found.Count - 1} more)" : string.Empty)
            );
        }

        if (job.Name.Value != document.Job)
        {
            throw new TopologyException($"the document of job '{document.Job}' holds the text of '{job.Name}'");
        }

        job = slice?.AddTo(job) ?? job;
        Check(job, document);
        job = job with { Rounds = job.Rounds with { WaitsForQuorum = !NamesMaxFailures(document) } };
        return new JobPlan(job, [.. document.Workers.Select(worker => worker.ToPlan())]);
    }

    // In a fleet, agents may be offline for hours. A job waits for them unless it sets maxFailures.
    private static bool NamesMaxFailures(JobDocument document) =>
        document.Text.TryGetProperty("rounds", out var rounds)
        && rounds.ValueKind == JsonValueKind.Object
        && rounds.TryGetProperty("maxFailures", out _);

    // A worker with an unknown role or channel would otherwise fail deep inside its role.
    private static void Check(JobSpec job, JobDocument document)
    {
        var roles = job.Graph.Roles.Select(role => role.Name.Value).ToHashSet(StringComparer.Ordinal);
        var channels = job.Graph.Channels.Select(channel => channel.Name.Value).ToHashSet(StringComparer.Ordinal);
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var worker in document.Workers)
        {
            var fault =
                document.Workers.Count > MaxWorkers ? "there are too many workers"
                : !seen.Add(worker.Id) ? "it is listed twice"
                : !roles.Contains(worker.Id[..Math.Max(0, worker.Id.LastIndexOf('_'))]) ? "the job has no such role"
                : !SafeName.IsSafe(worker.Agent) ? $"its agent '{worker.Agent}' is not valid"
                : worker.Dataset is { } dataset && !job.Datasets.ContainsKey(new(dataset)) ? $"the job has no dataset '{dataset}'"
                : worker.Groups.Keys.FirstOrDefault(channel => !channels.Contains(channel)) is { } odd ? $"the job has no channel '{odd}'"
                : null;
            if (fault is not null)
            {
                throw new TopologyException($"the document of job '{document.Job}' places worker '{worker.Id}', but {fault}");
            }
        }
    }
}
