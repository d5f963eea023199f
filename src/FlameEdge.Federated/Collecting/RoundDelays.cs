using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Finds the workers that the rounds of a run have waited for, from the seconds in their verdicts.</summary>
/// <remarks>
/// A worker is compared with the others of its aggregator or ring. Its delay counts only as far as the level above has waited for it.
/// </remarks>
internal sealed class RoundDelays
{
    private const int MaxListed = 10;

    // Equal devices differ by less than a quarter.
    private const double SlowFactor = 1.25;

    // Smaller delays, in seconds and as a share of all rounds' time, are not worth a change of the job.
    private const double LeastSeconds = 0.5;
    private const double LeastShare = 0.05;

    private readonly JobPlan _plan;
    private readonly List<ChannelName> _rings;
    private readonly Dictionary<string, WorkerDelay> _delays = new(StringComparer.Ordinal);

    private RoundDelays(JobPlan plan)
    {
        _plan = plan;
        _rings = [.. plan.Job.Graph.Channels.Where(static one => one.Pair.First == one.Pair.Second).Select(static one => one.Name)];
    }

    /// <summary>The workers with the longest delays, the worst first; null if no worker has delayed the run noticeably.</summary>
    public static IReadOnlyList<WorkerDelay>? Of(RoleContext context, IReadOnlyList<RoundResult> rounds)
    {
        // A replay has the verdicts of the former run, and so its seconds.
        if (context.Replay is not null)
        {
            return null;
        }

        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        var search = new RoundDelays(plan);
        foreach (var round in rounds)
        {
            var byAggregator = round
                .Verdicts.Where(static one => one is { Verdict: Verdict.Counted, Seconds: >= 0 } or { Verdict: Verdict.Late })
                .ToLookup(static one => one.Via, StringComparer.Ordinal);
            search.Visit(byAggregator, null, round.Seconds, slack: 0);
        }

        var least = Math.Max(LeastSeconds, LeastShare * rounds.Sum(static round => round.Seconds));
        List<WorkerDelay> worst =
        [
            .. search
                ._delays.Values.Where(delay => delay.Seconds >= least)
                .OrderByDescending(static delay => delay.Seconds)
                .ThenBy(static delay => delay.Worker, StringComparer.Ordinal)
                .Take(MaxListed)
                .Select(delay =>
                    delay with
                    {
                        Seconds = Math.Round(delay.Seconds, 2),
                        Dataset = plan.Find(new(delay.Worker))?.Dataset?.Value,
                    }
                ),
        ];
        return worst.Count > 0 ? worst : null;
    }

    // A late worker was awaited until the end. The slack is the time that the levels above have waited for others anyway.
    // Returns how long this aggregator has waited for its slow workers, which is no delay of its own.
    private double Visit(ILookup<string?, WorkerVerdict> byAggregator, string? aggregator, double end, double slack)
    {
        var verdicts = byAggregator[aggregator].ToList();
        var isRingAlone = aggregator is null && _plan.Servers.Count == 0;
        var senders = verdicts
            .GroupBy(one => isRingAlone ? one.Worker : RingOf(one.Worker) ?? one.Worker, StringComparer.Ordinal)
            .Select(group => (Members: group.ToList(), Seconds: group.Max(static one => one.Seconds) ?? end))
            .ToList();
        if (!verdicts.Exists(static one => one.Verdict == Verdict.Counted))
        {
            return 0;
        }

        // An asynchronous step waits for no single worker.
        var waits = verdicts.TrueForAll(static one => one.Staleness is null);
        var usual = Usual(senders.ConvertAll(static sender => sender.Seconds));
        var latest = senders.Max(static sender => sender.Seconds);
        foreach (var (members, seconds) in senders)
        {
            var ownSlack = waits ? slack + latest - seconds : slack;
            var ofMembers = members.Count > 1 ? VisitRing(members, seconds, ownSlack) : 0;
            var sender = members.Find(static one => one.Verdict == Verdict.Counted) ?? members[0];
            var ofWorkers = Visit(byAggregator, sender.Worker, seconds, ownSlack);
            if (waits)
            {
                Note(sender.Worker, seconds - ofMembers - ofWorkers, usual, slack);
            }
        }

        return waits ? latest - usual : 0;
    }

    // Returns how long the ring has waited for its members. The rest of its delay belongs to its leader, which has the lowest name.
    private double VisitRing(List<WorkerVerdict> members, double end, double slack)
    {
        var times = members.ConvertAll(one => one.Verdict == Verdict.Late ? end : one.RingSeconds ?? 0);
        var usual = Usual(times);
        foreach (var (member, seconds) in members.Zip(times))
        {
            Note(member.Worker, seconds, usual, slack);
        }

        return times.Max() - usual;
    }

    // The median would hide slow workers that are the majority.
    private static double Usual(List<double> times) => times.Order().ElementAt((times.Count - 1) / 3);

    private string? RingOf(string worker) =>
        _rings.Count > 0 && _plan.Find(new(worker)) is { } known
            ? _rings.Where(known.Groups.ContainsKey).Select(ring => $"{ring} {known.Groups[ring]}").FirstOrDefault()
            : null;

    private void Note(string worker, double seconds, double usual, double slack)
    {
        if (seconds > usual * SlowFactor && seconds - usual - slack is var delay and > 0)
        {
            var known = _delays.GetValueOrDefault(worker) ?? new(worker, 0, 0);
            _delays[worker] = known with { Rounds = known.Rounds + 1, Seconds = known.Seconds + delay };
        }
    }
}
