using System.Buffers;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>The coordinator's part in a ring. It begins each sum, and then commits it or abandons it after a timeout.</summary>
internal sealed class RingCoordinator(
    RoleContext context,
    RingLink link,
    IRingWork work,
    RingTable table,
    RingRound round,
    RingHandover handover,
    RingSum sum
)
{
    private int _failures;
    private long _begunAt;

    /// <summary>The time until the sum that this member began is given up.</summary>
    public TimeSpan TimeLeft => round.Deadline - context.Time.GetElapsedTime(_begunAt);

    private RoundSpec Rounds => context.Job.Rounds;

    private int Quorum => Rounds.QuorumOf(link.Size);

    private int ReadyCount => table.All.Count(member => member.Place.IsReady);

    /// <summary>Begins a round.</summary>
    public void Open() => _failures = 0;

    /// <summary>Fails the job if no sum could begin within the deadline and the patience.</summary>
    /// <exception cref="JobFailedException">Too few members are ready.</exception>
    public void RequireQuorumInTime()
    {
        if (sum.Attempt is null && round.Age > Rounds.Deadline + Rounds.Patience)
        {
            throw new JobFailedException(
                $"{link.Self} has {ReadyCount} of {link.Size} members of its ring ready after {round.Age.TotalSeconds:0} s "
                    + $"and needs {Quorum}. Start them, raise rounds.patience or lower rounds.quorum, and go on with --resume."
            )
            {
                IsTimeout = true,
            };
        }
    }

    /// <summary>Takes the next steps that are possible without waiting for a member.</summary>
    /// <param name="change">This member's change; null if it has none.</param>
    /// <param name="hasGathered">True if the ring no longer waits for members that are offline.</param>
    public async Task StepAsync(RingChange? change, bool hasGathered, CancellationToken cancellationToken)
    {
        if (work.CanTrain)
        {
            context.Observer.RoundProgress(link.Self, work.Standing.Round + 1, link.Present.Count + 1, ReadyCount, link.Size);
        }

        var target = table.Target();
        if (target != work.Standing)
        {
            handover.AskFor(target);
            return;
        }

        handover.HandToOthers();
        if (sum.Attempt is { } stuck && TimeLeft < TimeSpan.Zero)
        {
            GiveUp(stuck);
        }

        if (sum.Attempt is null && work.CanTrain && ChooseWeights(hasGathered) is { } weights)
        {
            Begin(weights, change);
        }

        if (sum.Attempt is { IsComplete: true } whole && whole.Done.Count == whole.Members.Count)
        {
            await CommitAsync(whole, cancellationToken);
        }
    }

    /// <summary>Takes a member's <see cref="RingHead.Done"/> or <see cref="RingHead.Broken"/>.</summary>
    public void TakeResult(WorkerId from, RingHead head)
    {
        link.NoteTraffic(from, head);
        if (sum.Own is not { } own || !sum.IsCurrent(head) || !own.Members.Contains(from))
        {
            return;
        }

        if (head.Kind == RingHead.Done)
        {
            own.Hashes[from] = head.Hash ?? string.Empty;
            own.Done.Add(from);
        }
        else
        {
            var left = own.Members[(own.Members.IndexOf(from) + own.Members.Count - 1) % own.Members.Count];
            sum.Refuse(left, head.Refusal);
        }
    }

    // Members that did not answer must report again, and have only a short time for it.
    private void GiveUp(RingAttempt stuck)
    {
        sum.Abandon();
        _failures++;
        var missing = stuck.Members.Where(member => !stuck.Done.Contains(member)).ToList();
        if (_failures >= Rounds.MaxFailures && !Rounds.WaitsForQuorum)
        {
            throw new JobFailedException(
                $"{_failures} sums in a row were not complete within {round.Deadline.TotalSeconds:0.#} s; the last waited for "
                    + $"{string.Join(", ", missing.Take(5))}. Raise rounds.deadline or repair the workers, and go on with --resume."
            )
            {
                IsTimeout = true,
            };
        }

        foreach (var member in missing.Where(member => member != link.Self))
        {
            table[member] = null;
            if (link.Present.ContainsKey(member))
            {
                link.Call(member);
            }
        }

        round.SetTimeLeft((round.Deadline < Farewell.Long ? round.Deadline : Farewell.Long) / 2);
    }

    // The members of the next sum with their weights; null if it cannot begin yet.
    private Dictionary<string, long>? ChooseWeights(bool hasGathered)
    {
        var level = table.All.Where(member => member.Place.Standing == work.Standing).ToList();
        var ready = level.FindAll(member =>
            member.Place.IsReady
            && !round.Refused.ContainsKey(member.Worker)
            && (member.Worker == link.Self || link.Present.ContainsKey(member.Worker))
        );
        ready.ForEach(member => round.SawReady(member.Worker, member.Place.Cores));
        var resolved = ready.Count + level.Count(member => member.Place.Refusal is not null) + round.Refused.Count;
        var isRestOffline = hasGathered && resolved >= link.Present.Count + 1;
        if (ready.Count < Quorum || !(resolved >= link.Size || isRestOffline || round.Age >= round.Deadline))
        {
            return null;
        }

        // A coordinator without a usable change still forwards the others' parts.
        var weights = ready.ToDictionary(member => member.Worker.Value, member => member.Place.Samples);
        weights.TryAdd(link.Self.Value, 0);
        return weights.Values.Sum() > 0 ? weights : null;
    }

    private void Begin(Dictionary<string, long> weights, RingChange? change)
    {
        _begunAt = context.Time.GetTimestamp();
        var body = new ReadOnlySequence<byte>(JsonSerializer.SerializeToUtf8Bytes(weights, RingJson.Default.DictionaryStringInt64));
        // A member with a weight is ready, so its change is not null.
        var values = weights[link.Self.Value] > 0 ? change!.Values : new float[work.Length];
        var attempt = new RingAttempt(link.NextOrder(), link.Self, weights, link.Self, values);
        sum.Open(attempt);
        foreach (var member in attempt.Members.Where(member => member != link.Self))
        {
            sum.Send(attempt, member, link.Head(RingHead.Begin), body);
        }

        CrashPoint.Reach("ring-begun");
        sum.Start();
    }

    private async Task CommitAsync(RingAttempt whole, CancellationToken cancellationToken)
    {
        var hash = whole.Hash();
        if (whole.Hashes.FirstOrDefault(pair => pair.Value != hash) is { Value: not null } other)
        {
            sum.Refuse(other.Key, "its sum differs from the coordinator's");
            return;
        }

        CrashPoint.Reach("ring-agreed");
        var run = work.Standing.Run.Length > 0 ? work.Standing.Run : Guid.NewGuid().ToString("n");
        var outcome = new RingOutcome(run, whole, round.Verdicts(whole, table), round.Elapsed.TotalSeconds)
        {
            Round = work.Standing.Round + 1,
            Traffic = link.TakeTraffic(),
            Cores = round.Cores,
        };

        // The head names the state before the sum, so it is made first.
        var head = link.Head(RingHead.Commit) with { Order = whole.Order, Coordinator = link.Self.Value, Run = run };
        var (result, body) = await work.AgreeAsync(outcome, cancellationToken);
        var standing = work.Standing;
        foreach (var member in whole.Members.Where(member => member != link.Self && link.Present.ContainsKey(member)))
        {
            link.Send(member, head with { Hash = result }, new ReadOnlySequence<byte>(body), () => work.Standing == standing);
            var place = table[member]!; // The member took part in the sum, so the table has its status.
            table[member] = place with { Standing = standing, IsReady = false, Refusal = null, IsReported = false };
        }

        CrashPoint.Reach("ring-told");
    }
}
