using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Sends the model again to replicas that abstained for lack of trainers, if no other replica of their group can answer the round.
/// </summary>
/// <param name="inbox">Lists the workers that are online.</param>
/// <param name="delivery">Sends the round's model.</param>
internal sealed class ReplicaTakeovers(OpenRound round, ChannelInbox inbox, ModelDelivery delivery)
{
    // A group without trainers abstains every time, and so does a replica of a version without takeovers.
    private const int MaxTakeovers = 3;
    private readonly Dictionary<IReadOnlyList<WorkerId>, int> _counts = [];

    /// <summary>
    /// A trainer of <paramref name="report"/> that the round has counted through another replica; null if there is none.
    /// After a takeover, a lost replica that comes back may hold the same updates as the one that took over.
    /// </summary>
    public static string? FindCountedTrainer(CollectedRound updates, WorkerId replica, List<WorkerVerdict>? report)
    {
        var others = updates.Replicas?.OthersOf(replica) ?? [];
        var counted = others.SelectMany(other => CountedIn(updates.UpdateOf(other)?.Report)).ToHashSet(StringComparer.Ordinal);
        return counted.Count == 0 ? null : CountedIn(report).FirstOrDefault(counted.Contains);
    }

    /// <summary>Starts a takeover in each group that needs one.</summary>
    public void Review()
    {
        foreach (var replicas in round.Updates.Replicas?.All ?? [])
        {
            if (IsUnanswered(replicas) && _counts.GetValueOrDefault(replicas) < MaxTakeovers)
            {
                Start(replicas);
            }
        }
    }

    private static IEnumerable<string> CountedIn(List<WorkerVerdict>? report) =>
        (report ?? []).Where(verdict => verdict is { Verdict: Verdict.Counted }).Select(verdict => verdict.Worker);

    // No replica is counted, and all that are online have abstained.
    private bool IsUnanswered(IReadOnlyList<WorkerId> replicas)
    {
        var online = replicas.Where(inbox.Present.ContainsKey).ToList();
        return online.Count > 0 && online.TrueForAll(round.Updates.HasAbstained) && !replicas.Any(round.Updates.IsCounted);
    }

    private void Start(IReadOnlyList<WorkerId> replicas)
    {
        var number = _counts.GetValueOrDefault(replicas) + 1;
        _counts[replicas] = number;
        var lost = replicas.Where(replica => !inbox.Present.ContainsKey(replica)).Select(replica => replica.Value);
        var takeover = new Takeover(number, [.. lost]);
        foreach (var replica in replicas.Where(replica => inbox.Present.ContainsKey(replica) && round.Required.Contains(replica)))
        {
            round.Updates.WithdrawAbstention(replica);
            delivery.AskToTakeOver(round.Updates, replica, takeover);
        }
    }
}
