using System.Security.Cryptography;
using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Keeping;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>
/// Names a job's workers. The first names come from the topology. A name never changes, and a new worker gets the next free one.
/// </summary>
internal static class JobTable
{
    /// <summary>Adds the job's new workers to the record. Removes and returns those that are no longer in the job.</summary>
    public static IReadOnlyList<WorkerRecord> Fit(JobRecord record, JobSpec job)
    {
        var known = record
            .Workers.GroupBy(worker => KeyOf(worker.Role, worker.Dataset, worker.Groups), StringComparer.Ordinal)
            .ToDictionary(alike => alike.Key, alike => new Queue<WorkerRecord>(alike), StringComparer.Ordinal);
        var absent = record
            .AbsentWorkers.GroupBy(static worker => (worker.Role, (string?)worker.Dataset))
            .ToDictionary(static alike => alike.Key, static alike => new Queue<AbsentWorker>(alike));
        var fitted = new List<WorkerRecord>();
        foreach (var plan in Expansion.Expand(job).Workers)
        {
            var groups = plan.Groups.ToDictionary(group => group.Key.Value, group => group.Value.Value, StringComparer.Ordinal);
            if (!known.TryGetValue(KeyOf(plan.Role, plan.Dataset?.Value, groups), out var alike) || !alike.TryDequeue(out var worker))
            {
                var back = absent.GetValueOrDefault((plan.Role.Value, plan.Dataset?.Value)) is { Count: > 0 } names
                    ? names.Dequeue()
                    : null;
                worker = new()
                {
                    Id = back?.Id ?? Next(record, plan.Role).Value,
                    Attempt = back?.Attempt ?? 0,
                    Dataset = plan.Dataset?.Value,
                    Groups = groups,
                };
            }

            fitted.Add(worker);
        }

        List<WorkerRecord> left = [.. record.Workers.Except(fitted)];
        record.Workers = fitted;
        record.FormerAgents.UnionWith(left.Select(static worker => worker.Agent).OfType<string>());
        record.AbsentWorkers =
        [
            .. absent.Values.SelectMany(static workers => workers),
            .. left.Select(AbsentWorker.Of).OfType<AbsentWorker>(),
        ];
        return left;
    }

    /// <summary>The job's document for the placed workers, and its SHA-256.</summary>
    public static (byte[] Content, string Hash) Document(JobRecord record, JsonElement filled, int revision)
    {
        var content = FleetJson.Write(
            new JobDocument
            {
                Job = record.Job,
                Generation = record.Generation,
                Revision = revision,
                Text = NextRun.TextForAgents(filled),
                Workers =
                [
                    .. record
                        .Workers.Where(worker => worker.Agent is not null)
                        .Select(worker => new PlacedWorker(worker.Id, worker.Agent!, worker.Dataset, worker.Groups, worker.Attempt)),
                ], // Only workers with an agent are selected, so Agent is not null.
                Files = record.Files,
                Start = record.Start?.Checkpoint,
                Series = NextRun.LearnsAgain(record) ? record.Series : null,
                Copies = NextRun.LearnsAgain(record) ? record.Copies : null,
                OnBoard = OnBoard(record),
            },
            FleetJson.Default.JobDocument
        );
        return (content, Convert.ToHexStringLower(SHA256.HashData(content)));
    }

    /// <summary>Names of datasets on their agents; null if the job uses the same names.</summary>
    public static Dictionary<string, string>? OnBoard(JobRecord record)
    {
        var renamed = record.Joined.Where(dataset => dataset.Id != dataset.Name).ToList();
        return renamed.Count == 0 ? null : renamed.ToDictionary(dataset => dataset.Id, dataset => dataset.Name, StringComparer.Ordinal);
    }

    private static WorkerId Next(JobRecord record, RoleName role)
    {
        var index = record.NextIndex.GetValueOrDefault(role.Value);
        record.NextIndex[role.Value] = index + 1;
        return WorkerId.Of(role, index);
    }

    private static string KeyOf(RoleName role, string? dataset, Dictionary<string, string> groups) =>
        $"{role} {dataset} {string.Concat(groups.OrderBy(group => group.Key, StringComparer.Ordinal))}";
}
