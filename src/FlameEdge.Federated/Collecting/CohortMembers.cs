using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Tracks the members of an aggregator's cohort: which are online, and what each announced.</summary>
internal sealed class CohortMembers(RoleContext context, ChannelInbox inbox)
{
    /// <summary>How often to check the plan. An awaited worker may be removed from the plan, and no message reports that.</summary>
    public static readonly TimeSpan PlanCheckInterval = TimeSpan.FromSeconds(1);

    // Each count scans the whole cohort. While more workers than this are missing, all waiting events are read before the next count.
    private const int FewMissing = 64;

    /// <summary>The sample counts that members announced when they joined. They are kept after a member leaves.</summary>
    public Dictionary<string, long> Samples { get; } = new(StringComparer.Ordinal);

    /// <summary>Groups whose leader has left.</summary>
    public LeaderVacancies Vacancies { get; } = new(context.Time);

    /// <summary>The current members. The plan may gain and lose workers between rounds.</summary>
    public IReadOnlyList<WorkerId> All => [.. context.CohortOf(inbox.Source).Select(worker => worker.Id)];

    /// <summary>The current groups of members that send one update together.</summary>
    public CohortGroups Groups => CohortGroups.Of(context, inbox.Source);

    /// <summary>Remembers what a member announced, and whether a group is without its leader.</summary>
    public void Note(ChannelEvent? item)
    {
        if (item is PeerLeft)
        {
            Vacancies.Leave(Groups, item.Worker);
        }
        else if (item is PeerJoined)
        {
            Vacancies.Join(Groups, item.Worker);
        }

        if (item is PeerJoined { Peer: { Card.Samples: > 0 } peer })
        {
            Samples[peer.Worker.Value] = peer.Card.Samples;
        }
    }

    /// <summary>Waits until all members are online. After <paramref name="hurry"/>, a quorum is enough.</summary>
    /// <exception cref="JobFailedException">No quorum after <paramref name="patience"/>.</exception>
    public async Task GatherAsync(Participation participation, TimeSpan hurry, TimeSpan patience, CancellationToken cancellationToken)
    {
        var start = context.Time.GetTimestamp();
        for (var cohort = All; ; cohort = All)
        {
            var present = Groups.Count(inbox.Present.Keys);
            var expected = Groups.Count(cohort);
            var dispensable = ReplicaSets.Of(context, inbox.Source)?.Dispensable(inbox.Present.ContainsKey) ?? 0;
            var quorum = participation.NeededOf(expected) ?? context.Job.Rounds.QuorumOf(expected - dispensable);
            if (
                present >= expected
                || (
                    present >= quorum
                    && present
                        >= Groups.Count(cohort.Where(worker => !context.Absences.ContainsKey(worker) && !context.Missed.Contains(worker)))
                )
            )
            {
                return;
            }

            var waited = context.Time.GetElapsedTime(start);
            var isEnough = present >= quorum;
            var wait = (isEnough ? hurry : patience) - waited;
            if (wait <= TimeSpan.Zero)
            {
                if (isEnough)
                {
                    return;
                }

                var groups = Groups;
                var missing = cohort.Where(worker => !inbox.Present.Keys.Any(other => groups.Of(other) == groups.Of(worker))).Take(5);
                throw new JobFailedException(
                    $"{context.Worker.Id} met {present} of {expected} {(groups.HasRings ? "groups" : "workers")} "
                        + $"within {patience.TotalSeconds:0} s and needs {quorum}; missing: {string.Join(", ", missing)}. "
                        + "Start them, raise rounds.patience or lower rounds.quorum."
                )
                {
                    IsTimeout = true,
                };
            }

            var missed = expected - present;
            do
            {
                var item = await inbox.NextAsync(wait < PlanCheckInterval ? wait : PlanCheckInterval, cancellationToken);
                Note(item);

                // A message can be dropped here: its sender keeps it, and it will be requested again.
                (item as IDisposable)?.Dispose();
            } while (--missed > FewMissing && inbox.HasNext);

            context.Observer.RoundProgress(context.Worker.Id, 0, Groups.Count(inbox.Present.Keys), 0, expected);
        }
    }

    /// <summary>
    /// Waits until enough workers are online or <paramref name="patience"/> is over. Returns the workers that are online then.
    /// </summary>
    public async Task<IEnumerable<WorkerId>> PresentAsync(
        IReadOnlyList<WorkerId> cohort,
        int needed,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        var start = context.Time.GetTimestamp();
        while (cohort.Count(inbox.Present.ContainsKey) < needed && context.Time.GetElapsedTime(start) < patience)
        {
            var item = await inbox.NextAsync(patience - context.Time.GetElapsedTime(start), cancellationToken);
            Note(item);
            (item as IDisposable)?.Dispose();
        }

        return [.. inbox.Present.Keys];
    }

    /// <summary>
    /// The fixed-point scale for sums over this many members. The limit leaves room for unknown workers. It is a power of two, so that it
    /// seldom changes.
    /// </summary>
    public SumStep StepFor(int count, float largestValue)
    {
        var total = Samples.Count == 0 ? count : (double)Samples.Values.Sum() * count / Samples.Count;
        return SumStep.For(1L << Math.Clamp(Math.ILogB(Math.Max(1, total)) + 2, 0, 52), largestValue);
    }
}
