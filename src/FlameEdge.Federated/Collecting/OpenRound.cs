using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// A round that still accepts updates. It decides which workers are awaited, how many updates are enough, and when the round ends.
/// </summary>
internal sealed class OpenRound
{
    private readonly RoleContext _context;
    private readonly ChannelInbox _inbox;
    private readonly CohortMembers _members;
    private readonly Participation _participation;
    private readonly RoundClock _clock;
    private readonly int _minimum;
    private int _quorum;

    /// <param name="inbox">Lists the workers that are online.</param>
    /// <param name="members">The aggregator's cohort.</param>
    /// <param name="participation">Decides which workers take part.</param>
    /// <param name="updates">The round's updates, still empty.</param>
    /// <param name="minimum">The lowest quorum.</param>
    public OpenRound(
        RoleContext context,
        ChannelInbox inbox,
        CohortMembers members,
        Participation participation,
        RoundClock clock,
        CollectedRound updates,
        int minimum
    )
    {
        _context = context;
        _inbox = inbox;
        _members = members;
        _participation = participation;
        _clock = clock;
        _minimum = minimum;
        Updates = updates;
        var chosen = updates.Choice?.Chosen ?? updates.Cohort;
        Required = context.Replay is { } script ? [.. chosen.Where(script.Counted(Terms.Round).Contains)] : [.. chosen];
        Recount();
    }

    /// <summary>The updates received so far.</summary>
    public CollectedRound Updates { get; }

    public RoundTerms Terms => Updates.Terms;

    /// <summary>The workers that should send an update. Updates of other workers are refused.</summary>
    public HashSet<WorkerId> Required { get; }

    /// <summary>The required workers that have no verdict yet.</summary>
    public IEnumerable<WorkerId> Awaited => Required.Where(worker => !Updates.IsResolved(worker));

    /// <summary>True if the round has enough updates, even if workers are still training.</summary>
    public bool HasReachedGoal => Updates.Counted.Count >= Updates.Goal;

    private bool HasQuorum => Updates.Counted.Count >= _quorum;

    // True for a replica that no trainer chose, below an asynchronous top aggregator.
    private bool IsWithoutTrainers => _participation.MovesWorkers && Terms.Ticket > 0 && Updates.Cohort.Count == 0;

    private TimeSpan? LeftWithoutTrainers => IsWithoutTrainers ? _participation.PatienceBehind(Terms) - _clock.Elapsed : null;

    private TimeSpan? LeftOfPace => Terms.Pace?.Deadline - _clock.Elapsed;

    /// <summary>True when no further update is worth waiting for, or the time is over.</summary>
    public bool IsOver() => IsComplete() || IsPaceOver() || _clock.Left <= TimeSpan.Zero;

    /// <summary>The longest wait for the next message: the time until a timeout or a change of the plan may end the round.</summary>
    public TimeSpan LongestWait()
    {
        TimeSpan?[] bounds =
        [
            CohortMembers.PlanCheckInterval,
            _clock.Left,
            _members.Vacancies.Left,
            LeftWithoutTrainers,
            HasQuorum ? LeftOfPace : null,
        ];
        return bounds.Min()!.Value; // The first bound is never null.
    }

    /// <summary>Adds workers to the running round.</summary>
    public void Add(IEnumerable<WorkerId> workers)
    {
        List<WorkerId> added = [.. workers.Except(Updates.Cohort)];
        Updates.Cohort = [.. Updates.Cohort, .. added];
        Required.UnionWith(added);
    }

    /// <summary>Removes workers that no longer take part, or that moved to another replica.</summary>
    public void Remove(IReadOnlyCollection<WorkerId> workers)
    {
        Updates.Cohort = [.. Updates.Cohort.Except(workers)];
        Required.ExceptWith(workers);
    }

    /// <summary>Removes the workers that have left the job since the round began.</summary>
    public void RemoveUnplanned()
    {
        if (Updates.Choice is null && !_participation.MovesWorkers && _context.Replay is null)
        {
            Remove([.. Updates.Cohort.Except(_members.All).Where(worker => !Updates.IsCounted(worker))]);
        }
    }

    /// <summary>Computes the quorum and the goal again. With replicas, both depend on which workers are online.</summary>
    public void Recount()
    {
        var rounds = _context.Job.Rounds;
        var choice = Updates.Choice;
        Updates.Dispensable = Updates.Replicas?.Dispensable(worker =>
            Updates.IsCounted(worker) || (_inbox.Present.ContainsKey(worker) && !Updates.HasAbstained(worker))
        )
            ?? 0;
        _quorum = choice is { IsFinal: true } ? 0 : Math.Max(_minimum, rounds.QuorumOf(Updates.Expected));
        Updates.Goal =
            _context.Replay is not null || choice is { IsFinal: true } ? null
            : rounds.Eager ? _quorum
            : choice?.Goal;
    }

    /// <summary>Reports the numbers of online workers, counted updates and required updates.</summary>
    public void ReportProgress() =>
        _context.Observer.RoundProgress(
            _context.Worker.Id,
            Terms.Round,
            Updates.Groups.Count(_inbox.Present.Keys),
            Updates.Counted.Count,
            Updates.Groups.Count(Required)
        );

    private bool IsComplete()
    {
        if (IsWithoutTrainers)
        {
            // The top aggregator does not wait for this replica. Reporting "no trainers" at once would bring the next model at once, but
            // trainers that join later may need the current one.
            return LeftWithoutTrainers <= TimeSpan.Zero;
        }

        return HasReachedGoal
            || (Updates.MayBeResolved(Required.Count) && !Awaited.Any())
            || (_context.Replay is null && HasQuorum && !Awaited.Any(MayStillAnswer));
    }

    private bool MayStillAnswer(WorkerId worker) =>
        _inbox.Present.ContainsKey(worker) || _members.Vacancies.IsAwaited(Updates.Groups, worker);

    // The sampler's deadline ends a round that has its quorum; without one the round goes on.
    private bool IsPaceOver()
    {
        var isOver = HasQuorum && LeftOfPace <= TimeSpan.Zero;
        Updates.EndedBy = isOver ? Terms.Pace!.Deadline : null;
        return isOver;
    }
}
