using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Finds the workers of a job that are not working, with the time and the reason.</summary>
internal static class MissingWorkers
{
    private const int MaxListed = 10;
    private const int LongestReason = 200;
    private static readonly TimeSpan s_trial = TimeSpan.FromSeconds(10);

    /// <summary>Records for each worker why and since when it is missing.</summary>
    public static void Note(JobRecord record, FleetView fleet, Moment now)
    {
        foreach (var worker in record.Workers)
        {
            worker.MissingWhy = WhyOf(worker, fleet, now);
            worker.MissingSince = worker.MissingWhy is null ? null : worker.MissingSince ?? SinceOf(worker, fleet, now);
        }
    }

    /// <summary>The workers that have been missing the longest, for the job's status.</summary>
    public static IReadOnlyList<MissingWorker>? Listed(JobRecord record) =>
        record
            .Workers.Where(worker => worker.MissingWhy is not null)
            .OrderBy(worker => worker.MissingSince)
            .Take(MaxListed)
            .Select(worker => new MissingWorker(worker.Id, worker.MissingSince!.Value, worker.MissingWhy!, worker.Agent)
            {
                Reason = Short(ReasonOf(worker)),
            })
            .ToList()
            is { Count: > 0 } found
            ? found
            : null; // A missing worker always has a time and a reason, so neither is null.

    /// <summary>The workers that were missing when the job ended, each with a readable reason.</summary>
    public static IEnumerable<(string Worker, string Why)> AtEnd(JobRecord record) =>
        from worker in record.Workers
        where worker.Phase != WorkPhase.Done && worker.Agent is not null && worker.MissingWhy is not null
        select (worker.Id, $"{worker.MissingWhy} on {worker.Agent}{(ReasonOf(worker) is { } reason ? $": {reason}" : string.Empty)}");

    private static string? ReasonOf(WorkerRecord worker) =>
        worker.MissingWhy switch
        {
            "failed" => worker.Failure,
            "waiting" => worker.Why,
            "refused" => Placement.Grouped(worker.Refused.Select(static refusal => (refusal.Value, refusal.Key))),
            _ => null,
        };

    private static string? Short(string? text) => text is { Length: > LongestReason } ? $"{text[..LongestReason]}…" : text;

    private static string? WhyOf(WorkerRecord worker, FleetView fleet, Moment now) =>
        worker.Agent is null
            ? worker.Refused.Count > 0
                ? "refused"
                : "unplaced"
            : worker.Phase == WorkPhase.Done
                ? null
                : fleet.Find(worker.Agent)?.LostSince <= now.Own
                    ? "lost"
                    : worker.RetryAt is not null || IsOnTrial(worker, now)
                        ? "failed"
                        : worker.Phase == WorkPhase.Waiting
                            ? "waiting"
                            : null;

    // A trainer that has failed and begins again may fail again at once.
    private static bool IsOnTrial(WorkerRecord worker, Moment now) =>
        worker is { Dataset: not null, Tries: > 0 } && !(worker.Phase == WorkPhase.Running && now.World - worker.BeganAt >= s_trial);

    private static DateTimeOffset SinceOf(WorkerRecord worker, FleetView fleet, Moment now) =>
        worker.Agent is { } agent && fleet.Find(agent)?.LostSince is { } lost && lost <= now.Own ? now.World - (now.Own - lost) : now.World;
}
