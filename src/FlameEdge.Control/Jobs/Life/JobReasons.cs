using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Writes the readable reason for a job's state.</summary>
internal static class JobReasons
{
    private const string ModelRound = "the controller's model is of round";

    private const int Longest = 600;

    /// <summary>A reason, followed by the unplaced workers and why each agent refused them.</summary>
    public static string WithUnplaced(string reason, JobRecord record) => With(reason, Unplaced(record));

    /// <summary>A reason, followed by the workers that agents have refused or that must wait, and why.</summary>
    public static string WithRefused(string reason, JobRecord record)
    {
        var refused = record.Workers.Exists(static worker => worker.MissingWhy == "refused") ? Unplaced(record) : [];
        var waiting = record.Workers.Where(static worker => worker is { MissingWhy: "waiting", Why: not null });
        return With(reason, refused.Concat(waiting.Select(static worker => (worker.Id, worker.Why!))));
    }

    /// <summary>A reason, followed by all workers that took no part at the end and why.</summary>
    public static string WithMissing(string reason, JobRecord record) =>
        With(reason, Unplaced(record).Concat(MissingWorkers.AtEnd(record)));

    /// <summary>A reason, followed by the round of the controller's model if that is not the last one.</summary>
    public static string WithModelRound(string reason, JobRecord record) =>
        record.Results.Find(static result => !result.Run.IsPassedOver && result.Run.Newest?.Round < result.Run.Round)?.Run.Newest switch
        {
            null => reason,
            var kept when record.Outcome == JobPhase.Stopped => $"{reason}; {ModelRound} {kept.Round}",
            var kept => $"{reason}; {ModelRound} {kept.Round}, and the last one is in results/{record.Job} "
                + $"on {record.Workers.Find(worker => worker.Id == kept.Worker)?.Agent ?? "the aggregator's gateway"}",
        };

    /// <summary>Another controller's reason without the round of its model, which may differ from this controller's.</summary>
    public static string WithoutModelRound(string reason) =>
        string.Join("; ", reason.Split("; ").Where(static part => !part.StartsWith(ModelRound, StringComparison.Ordinal)));

    /// <summary>Workers with their reasons; equal reasons are named once.</summary>
    public static string Sentences(IEnumerable<(string Worker, string Why)> found)
    {
        var whys = found
            .GroupBy(entry => entry.Why, StringComparer.Ordinal)
            .Select(group => $"{ShortList.Of(group.Select(entry => entry.Worker), most: 4)}: {group.Key}");
        var text = string.Join("; ", whys);
        return text.Length <= Longest ? text : $"{text[..Longest]}…";
    }

    private static string With(string reason, IEnumerable<(string Worker, string Why)> found) =>
        Sentences(found) is { Length: > 0 } sentences ? $"{reason}; {sentences}" : reason;

    private static IEnumerable<(string Worker, string Why)> Unplaced(JobRecord record) =>
        record
            .Workers.Where(worker => worker.Agent is null)
            .Select(worker =>
                (
                    worker.Id,
                    worker.Refused.Count > 0
                        ? Placement.Grouped(worker.Refused.Select(refusal => (refusal.Value, refusal.Key)))
                        : worker.Why ?? "no agent took it"
                )
            );
}
