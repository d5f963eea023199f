using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Coordination;

/// <summary>
/// An aggregator's side of coordination. The top aggregator asks for a plan once per round, and every model carries the plan's number.
/// </summary>
/// <remarks>
/// A middle aggregator works with the trainers that this plan assigns to it. The top aggregator counts only updates made under its own
/// plan, so each trainer counts once, even after crashes. If the coordinator does not answer in time, the last plan stays in force.
/// </remarks>
internal sealed class CoordinatedPlan : Participation
{
    private const string Collection = "plans";
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(10);

    // A question or its answer is lost if the coordinator does not see this worker at that moment. An answer takes at most 4 s.
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(5);
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly ChannelInbox _inbox;
    private readonly BackgroundSends _sends;
    private readonly bool _isTop;
    private FollowedPlan? _plan;
    private CollectedRound? _reportedRound;
    private Dictionary<string, double?> _seconds = new(StringComparer.Ordinal);
    private IReadOnlyDictionary<string, double>? _waiting;
    private bool _isGivenUp;

    private CoordinatedPlan(RoleContext context, IChannel channel)
    {
        _context = context;
        _channel = channel;
        _inbox = new ChannelInbox(channel, context.Time);
        _sends = new BackgroundSends(channel, context.Time, context.Logger, CancellationToken.None);
        _isTop = !context.Job.Graph.Channels.Any(spec => spec.Has(context.Worker.Role, FunctionTags.Fetch));
    }

    /// <summary>Creates the aggregator's side; null if the job has no coordinator.</summary>
    public static CoordinatedPlan? For(RoleContext context) =>
        context.FindChannel(FunctionTags.Coordinate) is { } channel ? new(context, channel) : null;

    /// <inheritdoc/>
    public override bool SharesWorkers => !_isTop;

    /// <inheritdoc/>
    public override Task JoinAsync(CancellationToken cancellationToken) => _channel.JoinAsync(new PeerCard(0), cancellationToken);

    /// <summary>
    /// Chooses aggregators for the top aggregator, or trainers for a middle aggregator. Chooses none if the model's plan is not available.
    /// </summary>
    /// <inheritdoc cref="Participation.ChooseAsync"/>
    /// <exception cref="JobFailedException">The top has never received a plan.</exception>
    public override async Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    )
    {
        var cohort = members.All;
        var choice = await ChooseAsync(terms, cohort, cancellationToken);
        return new(_isTop ? cohort : choice.Chosen, choice);
    }

    /// <summary>
    /// Reports a round to the coordinator. The top aggregator does so with its next question, a middle aggregator at once.
    /// </summary>
    /// <inheritdoc cref="Participation.Report"/>
    public override void Report(CollectedRound round)
    {
        if (round.Choice is not { } choice || ReferenceEquals(_reportedRound, round))
        {
            return;
        }

        _reportedRound = round;
        if (_isTop)
        {
            _waiting = round.Unanswered;

            // In an asynchronous step, an aggregator without an update may still send one later.
            _seconds = choice
                .Chosen.Where(worker => !round.IsAsynchronous || round.IsCounted(worker))
                .ToDictionary(worker => worker.Value, worker => round.UpdateOf(worker)?.Effort?.Seconds, StringComparer.Ordinal);
            return;
        }

        var message = new CoordinationMessage
        {
            Step = CoordinationMessage.Measured,
            Run = round.Terms.Run,
            Round = round.Terms.Round,
            Number = choice.Plan,
            Busy = round.Busy.TotalSeconds,
            Took = choice.SinceChosen.TotalSeconds,
            Updates =
            [
                .. round
                    .Counted.Where(update => update.Effort is not null)
                    .Select(update => new MeasuredUpdate(
                        update.Member,
                        update.Effort!.Seconds,
                        update.Effort.Trained,
                        update.Effort.Bytes
                    )),
            ], // Updates without an effort are filtered out above, so it is not null.
        }.ToMessage();
        _ = SendAsync(message, () => ReferenceEquals(_reportedRound, round)); // The sends end with this object.
    }

    /// <inheritdoc/>
    public override async Task EndAsync(Message end, CancellationToken cancellationToken)
    {
        // If this fails, the top aggregator logs it together with its own failures to announce the end.
        using var deadline = new Deadline(Farewell.Short, _context.Time, cancellationToken);
        await _channel.BroadcastAsync(end, _channel.Peers.Count, deadline.Token);
        await _channel.LeaveAsync(deadline.Token);
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await _sends.DisposeAsync();
        await _inbox.DisposeAsync();
        await base.DisposeAsync();
    }

    private async Task<Choice> ChooseAsync(RoundTerms terms, IReadOnlyList<WorkerId> cohort, CancellationToken cancellationToken)
    {
        if (_context.Replay?.Round(terms.Round) is { } script)
        {
            return Of(Former(script, cohort), 0);
        }

        await LoadAsync(terms.Run, cancellationToken);
        if (!_isTop)
        {
            await RequestPlanAsync(
                answer => answer.Number == terms.Plan,
                new()
                {
                    Step = CoordinationMessage.Ask,
                    Run = terms.Run,
                    Number = terms.Plan,
                },
                Bound(),
                cancellationToken
            );
            return Of(_plan?.Number == terms.Plan ? Members(cohort) : [], terms.Plan);
        }

        if (_plan is not { Number: > 0 } || _plan.Round != terms.Round)
        {
            var question = new CoordinationMessage
            {
                Step = CoordinationMessage.Ask,
                Run = terms.Run,
                Round = terms.Round,
                Number = _plan?.Number ?? 0,
                Seconds = _seconds,
                Waiting = _waiting,
            };
            var isAnswered = await RequestPlanAsync(
                answer => answer.Round == terms.Round,
                question,
                _plan is null ? _context.Job.Rounds.Patience : Bound(),
                cancellationToken
            );
            if (_plan is null)
            {
                throw new JobFailedException(
                    $"{_context.Worker.Id} received no plan from its {_channel.Endpoint.OtherRole} "
                        + $"within {_context.Job.Rounds.Patience.TotalSeconds:0} s. Start it, or raise rounds.patience."
                )
                {
                    IsTimeout = true,
                };
            }

            if (!isAnswered)
            {
                _context.Observer.Say(
                    _context.Worker.Id,
                    $"round {terms.Round}: its {_channel.Endpoint.OtherRole} does not answer; it goes on with plan {_plan.Number}"
                );
                await KeepAsync(_plan with { Round = terms.Round }, cancellationToken);
            }
        }

        return Of(Members(cohort), _plan.Number);
    }

    private Choice Of(IReadOnlyList<WorkerId> chosen, int number) =>
        new(chosen, Math.Max(1, chosen.Count), _context.Time) { Plan = number, IsCohort = !_isTop };

    private IReadOnlyList<WorkerId> Members(IReadOnlyList<WorkerId> cohort)
    {
        var named = _plan!.Members.ToHashSet(StringComparer.Ordinal); // The callers check that there is a plan.
        return [.. cohort.Where(worker => named.Contains(worker.Value))];
    }

    private IReadOnlyList<WorkerId> Former(RoundResult script, IReadOnlyList<WorkerId> cohort)
    {
        var here = script
            .Verdicts.Where(verdict => _isTop ? verdict.Verdict != Verdict.NotSelected : verdict.Via == _context.Worker.Id.Value)
            .Select(verdict => verdict.Worker)
            .ToHashSet(StringComparer.Ordinal);
        return [.. cohort.Where(worker => here.Contains(worker.Value))];
    }

    // Does not wait for a coordinator that is offline and has already timed out before.
    private TimeSpan Bound()
    {
        var quarter = _context.Job.Rounds.Deadline / 4;
        return _isGivenUp && _channel.Peers.Count == 0 ? TimeSpan.Zero
            : quarter < s_longestWait ? quarter
            : s_longestWait;
    }

    private async Task<bool> RequestPlanAsync(
        Func<CoordinationMessage, bool> isAnswer,
        CoordinationMessage question,
        TimeSpan bound,
        CancellationToken cancellationToken
    )
    {
        var start = _context.Time.GetTimestamp();
        long? askedAt = null;
        var asking = Task.CompletedTask;
        while (_plan is null || _plan.Run != question.Run || !IsAnswered())
        {
            var item = await _inbox.NextAsync(TimeSpan.Zero, cancellationToken);
            var left = bound - _context.Time.GetElapsedTime(start);
            var isDue =
                askedAt is not { } last
                || (asking.IsCompleted && _context.Time.GetElapsedTime(last) >= s_repeatAfter && left > TimeSpan.Zero);
            if (item is null && isDue && _channel.Peers.Count > 0)
            {
                askedAt = _context.Time.GetTimestamp();
                asking = SendAsync(question.ToMessage(), () => !IsAnswered());
            }

            item ??= await _inbox.NextAsync(left < s_repeatAfter ? left : s_repeatAfter, cancellationToken);
            if (item is null && left <= TimeSpan.Zero)
            {
                _isGivenUp = true;
                return false;
            }

            // A coordinator that has rejoined does not know the earlier question.
            askedAt = item is PeerJoined ? null : askedAt;
            if (item is MessageArrived arrived)
            {
                using (arrived)
                {
                    await TakeAsync(arrived.Message, question.Run, cancellationToken);
                }
            }
        }

        _isGivenUp = false;
        return true;

        bool IsAnswered() => _plan is not null && isAnswer(_plan.ToMessage());
    }

    // Completes when the coordinator has the message or has left, or when the message is no longer wanted.
    private Task SendAsync(Message message, Func<bool> isWanted) =>
        Task.WhenAll(
            _channel.Peers.Select(peer =>
                _sends.Start(peer.Worker, () => message, () => isWanted() && _channel.Peers.Any(present => present.Worker == peer.Worker))
            )
        );

    private async Task TakeAsync(Message message, string run, CancellationToken cancellationToken)
    {
        if (message.Kind != MessageKind.Plan)
        {
            return;
        }

        try
        {
            var received = CoordinationMessage.Read(message);
            if (
                received is { Step: CoordinationMessage.Plan, Number: > 0, Members: { } members }
                && received.Run == run
                && received.Number >= (_plan?.Number ?? 0)
            )
            {
                await KeepAsync(
                    new()
                    {
                        Run = received.Run,
                        Round = received.Round,
                        Number = received.Number,
                        Members = members,
                    },
                    cancellationToken
                );
            }
        }
        catch (PayloadException)
        {
            // Ignore an unreadable message. The question is repeated if necessary.
        }
    }

    private async Task LoadAsync(string run, CancellationToken cancellationToken)
    {
        if (_plan is null && await _context.State.ReadAsync(Collection, _context.Worker.Id.Value, cancellationToken) is { } json)
        {
            // The top aggregator asks again for a round that it repeats, because a coordinator that has moved does not know the plan.
            var stored = FederatedJson.Read(json, PlanJson.Default.FollowedPlan);
            _plan = _isTop ? stored with { Round = 0 } : stored;
        }

        if (_plan?.Run != run)
        {
            _plan = null;
        }
    }

    private async Task KeepAsync(FollowedPlan next, CancellationToken cancellationToken)
    {
        await _context.State.CommitAsync(
            [new StateChange(Collection, _context.Worker.Id.Value, FederatedJson.Write(next, PlanJson.Default.FollowedPlan))],
            cancellationToken
        );
        _plan = next;
    }
}

/// <summary>The plan that an aggregator follows. It is stored before the aggregator acts on it.</summary>
internal sealed record FollowedPlan
{
    public required string Run { get; init; }

    /// <summary>The latest round that the plan applies to.</summary>
    public required int Round { get; init; }

    public required int Number { get; init; }

    /// <summary>For the top aggregator, the aggregators that take part. For a middle aggregator, its trainers.</summary>
    public required IReadOnlyList<string> Members { get; init; }

    public CoordinationMessage ToMessage() =>
        new()
        {
            Step = CoordinationMessage.Plan,
            Run = Run,
            Round = Round,
            Number = Number,
            Members = Members,
        };
}
