using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>A round that still takes updates: whom it waits for, how many updates are enough, and when it ends.</summary>
internal sealed class OpenRound
{
    private readonly RoleContext _context;
    private readonly ChannelInbox _inbox;
    private readonly CohortMembers _members;
    private readonly Participation _participation;
    private readonly RoundClock _clock;
    private readonly int _minimum;
    private int _quorum;

    /// <param name="context">The aggregator's.</param>
    /// <param name="inbox">Who is there.</param>
    /// <param name="members">Who belongs to the aggregator.</param>
    /// <param name="participation">Who takes part.</param>
    /// <param name="clock">The round's.</param>
    /// <param name="updates">Its updates, none as yet.</param>
    /// <param name="minimum">The least quorum.</param>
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

    /// <summary>What has come in.</summary>
    public CollectedRound Updates { get; }

    public RoundTerms Terms => Updates.Terms;

    /// <summary>Who is to send an update; those of others are refused.</summary>
    public HashSet<WorkerId> Required { get; }

    /// <summary>Those of them that have no verdict yet.</summary>
    public IEnumerable<WorkerId> Awaited => Required.Where(worker => !Updates.IsResolved(worker));

    /// <summary>True with as many updates as the round is to have, whoever is still at work.</summary>
    public bool HasReachedGoal => Updates.Counted.Count >= Updates.Goal;

    private bool HasQuorum => Updates.Counted.Count >= _quorum;

    // A replica that no trainer chose, below an asynchronous top.
    private bool IsWithoutTrainers => _participation.MovesWorkers && Terms.Ticket > 0 && Updates.Cohort.Count == 0;

    private TimeSpan? LeftWithoutTrainers => IsWithoutTrainers ? _participation.PatienceBehind(Terms) - _clock.Elapsed : null;

    private TimeSpan? LeftOfPace => Terms.Pace?.Deadline - _clock.Elapsed;

    /// <summary>True when no further update is worth waiting for, or the time is over.</summary>
    public bool IsOver() => IsComplete() || IsPaceOver() || _clock.Left <= TimeSpan.Zero;

    /// <summary>How long to wait for the next message at most: until something else than a message may end the round.</summary>
    public TimeSpan LongestWait()
    {
        TimeSpan?[] bounds =
        [
            CohortMembers.PlanLook,
            _clock.Left,
            _members.Succession.Left,
            LeftWithoutTrainers,
            HasQuorum ? LeftOfPace : null,
        ];
        return bounds.Min()!.Value; // Not null: the first is none.
    }

    /// <summary>Adds workers that take part after all.</summary>
    public void Add(IEnumerable<WorkerId> workers)
    {
        List<WorkerId> added = [.. workers.Except(Updates.Cohort)];
        Updates.Cohort = [.. Updates.Cohort, .. added];
        Required.UnionWith(added);
    }

    /// <summary>Removes workers that take part no longer, or with another replica.</summary>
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

    /// <summary>Computes quorum and goal again: both change with who is there, where replicas stand for each other.</summary>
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

    /// <summary>Reports how many are there, how many updates are counted, and of how many.</summary>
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
            // The top does not wait for this replica. If it reported at once that it has no trainers, the next model would come at once, and trainers that come later may need this one.
            return LeftWithoutTrainers <= TimeSpan.Zero;
        }

        return HasReachedGoal
            || (Updates.MayBeResolved(Required.Count) && !Awaited.Any())
            || (_context.Replay is null && HasQuorum && !Awaited.Any(MayStillAnswer));
    }

    private bool MayStillAnswer(WorkerId worker) =>
        _inbox.Present.ContainsKey(worker) || _members.Succession.IsAwaited(Updates.Groups, worker);

    // The sampler's deadline ends a round that has its quorum; without one the round goes on.
    private bool IsPaceOver()
    {
        var isOver = HasQuorum && LeftOfPace <= TimeSpan.Zero;
        Updates.EndedBy = isOver ? Terms.Pace!.Deadline : null;
        return isOver;
    }
}
