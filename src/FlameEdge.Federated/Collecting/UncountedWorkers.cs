using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Builds the doubts about workers that a run has asked for updates and has never counted.</summary>
internal static class UncountedWorkers
{
    // On a fleet, all doubts share 600 characters.
    private const int MaxNamed = 3;
    private const int LongestReason = 120;

    /// <summary>One doubt for each cause, with its workers and its remedy.</summary>
    public static IReadOnlyList<string> Doubts(RoleContext context, IReadOnlyList<RoundResult> rounds)
    {
        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        var verdicts = OfUncounted(rounds);
        var unheard = verdicts.Where(static all => all.All(static one => one.Verdict == Verdict.Unheard)).Select(static all => all.Key);
        var silent = unheard.Select(name => plan.Find(new(name))).OfType<WorkerPlan>().ToList();
        var asynchronous = rounds
            .SelectMany(static round => round.Verdicts)
            .Where(static one => one.Staleness is not null)
            .Select(static one => one.Via)
            .ToHashSet(StringComparer.Ordinal);
        List<(string Name, string Cause)> found = [];
        string? refusal = null;
        foreach (var all in verdicts.OrderBy(static all => all.Key, StringComparer.Ordinal))
        {
            if (MostFrequentMiss(all) is not { } miss || plan.Find(new(all.Key)) is not { } worker)
            {
                continue;
            }

            // Reasons may differ from worker to worker, so the first one stands for all.
            var isOwnRefusal = miss is { Verdict: Verdict.Refused, Reason: not ReplayScript.NoQuorumBelow };
            var cause = CauseOf(miss, plan.Job, asynchronous.Contains(miss.Via));
            cause = isOwnRefusal ? refusal ??= cause : cause;
            var below = TakeBelow(plan, worker, silent);
            found.AddRange(worker.Dataset is null ? [] : [(NameOf(worker), cause)]);
            found.AddRange(below.Select(other => (NameOf(other, worker), cause)));
        }

        return [.. found.GroupBy(static one => one.Cause, static one => one.Name, StringComparer.Ordinal).Select(TextOf)];
    }

    // An update of a round without a quorum is in no model.
    private static ILookup<string, WorkerVerdict> OfUncounted(IReadOnlyList<RoundResult> rounds)
    {
        var counted = rounds
            .Where(static round => round.Outcome == RoundOutcome.Completed)
            .SelectMany(static round => round.Verdicts)
            .Where(static one => one.Verdict == Verdict.Counted)
            .Select(static one => one.Worker)
            .ToHashSet(StringComparer.Ordinal);
        return rounds
            .SelectMany(static round => round.Verdicts)
            .Where(one => !counted.Contains(one.Worker))
            .ToLookup(static one => one.Worker, StringComparer.Ordinal);
    }

    // Null for a worker that was never asked.
    private static WorkerVerdict? MostFrequentMiss(IEnumerable<WorkerVerdict> verdicts) =>
        verdicts
            .Where(static one => one.Verdict is Verdict.Late or Verdict.Surplus or Verdict.Refused or Verdict.Left)
            .Where(static one => one.Reason != CollectedRound.NotSelected)
            .GroupBy(static one => one.Verdict)
            .MaxBy(static same => same.Count())
            ?.Last();

    // Removes and returns the workers with data whose updates go through this aggregator or leader.
    private static List<WorkerPlan> TakeBelow(JobPlan plan, WorkerPlan sender, List<WorkerPlan> silent)
    {
        var channels = plan
            .Job.Graph.Channels.Where(one =>
                one.Has(sender.Role, FunctionTags.Distribute) || one.Has(sender.Role, FunctionTags.RingAllReduce)
            )
            .Select(static one => one.Name)
            .Where(sender.Groups.ContainsKey)
            .ToList();
        if (channels.Count == 0)
        {
            return [];
        }

        var next = silent.FindAll(other =>
            channels.Exists(name => other.Groups.TryGetValue(name, out var group) && group == sender.Groups[name])
        );
        silent.RemoveAll(next.ToHashSet().Contains);
        return [.. next.SelectMany(other => other.Dataset is null ? TakeBelow(plan, other, silent) : [other])];
    }

    private static string NameOf(WorkerPlan worker, WorkerPlan? sender = null) =>
        $"{worker.Id} (dataset {worker.Dataset}{(sender is null ? string.Empty : $", through {sender.Id}")})";

    private static string CauseOf(WorkerVerdict miss, JobSpec job, bool isAsynchronous) =>
        miss switch
        {
            { Verdict: Verdict.Late } when isAsynchronous =>
                "no update arrived before the job ended: use a codec, raise rounds.count, or raise the aggregator's concurrency",
            { Verdict: Verdict.Late } or { Reason: ReplayScript.NoQuorumBelow } =>
                $"{(miss.Verdict == Verdict.Late ? "the updates came too late" : "their group had no quorum")}: "
                    + "use a codec, a longer rounds.deadline or the asynchronous aggregator",
            { Verdict: Verdict.Surplus } => "others were faster, so the updates were not needed: "
                + $"{(job.Rounds.Eager ? "switch off rounds.eager" : "let the selector choose no more workers than needed")}, "
                + "or use a codec or the asynchronous aggregator",
            { Verdict: Verdict.Left } => "the connection was lost before an update was complete: check the gateway's line, or use a codec",
            _ => $"the updates were refused ({miss.Worker}: {Short(miss.Reason)}): check the data and training.learningRate",
        };

    private static string? Short(string? reason) => reason is { Length: > LongestReason } ? $"{reason[..LongestReason]}…" : reason;

    private static string TextOf(IGrouping<string, string> names) =>
        $"the job never learned from {ShortList.Of(names, MaxNamed)}, because {names.Key}";
}
