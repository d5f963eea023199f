using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// The aggregator's side of a round: sends the model to the cohort and sums the updates. Each update is durable before it is acknowledged.
/// </summary>
/// <remarks>
/// The round ends when every worker has a verdict, when a quorum is counted and the other workers are offline, or at the deadline.
/// </remarks>
internal sealed class RoundCollector(RoleContext context, ChannelInbox inbox) : IRoundCollector, IAsyncDisposable
{
    private readonly UpdateIntake _intake = new(context, inbox.Source);
    private readonly IRoundPace? _pace = Features.PaceOf(context, inbox.Source);
    private readonly Participation _participation = Features.ParticipationOf(context, inbox);
    private ExactSum? _sum;

    /// <summary>The members of the cohort, and which of them are online.</summary>
    public CohortMembers Members { get; } = new(context, inbox);

    /// <summary>Notifies workers that have no part in a round.</summary>
    public IdleNotices Idle { get; } = new(context, inbox.Source);

    /// <summary>Waits until the whole cohort is present, or its quorum when <paramref name="hurry"/> is over.</summary>
    /// <exception cref="JobFailedException">No quorum after <paramref name="patience"/>.</exception>
    public async Task WaitForCohortAsync(TimeSpan hurry, TimeSpan patience, CancellationToken cancellationToken)
    {
        await _participation.JoinAsync(cancellationToken);
        await Members.GatherAsync(_participation, hurry, patience, cancellationToken);
    }

    /// <summary>Runs one round. It overwrites the sum of the previous round.</summary>
    public async Task<CollectedRound> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        TimeSpan deadline,
        int minimum,
        CancellationToken cancellationToken
    )
    {
        RestartSum(layout.Length, terms.Step);
        var clock = new RoundClock(context, deadline);
        await using var delivery = new ModelDelivery(context, inbox, Idle, _pace, model, clock, cancellationToken);
        _pace?.Begin();

        // Nothing of this round can be stored while the previous round is being written. So updates must wait, and so must the model unless
        // all workers take part.
        var isAhead = !model.Until.IsCompleted && _participation.IncludesAllWorkers;
        if (isAhead)
        {
            terms = await PaceAsync(terms, Members.All, cancellationToken);
            delivery.Broadcast(terms, Members.All.Count);
        }

        await model.Until;
        var round = await ChooseAsync(terms, model, layout.Length, clock, minimum, cancellationToken);
        if (!isAhead)
        {
            await FoldStoredAsync(round, layout, cancellationToken);
        }

        SendModel(round, delivery);
        var takeovers = new ReplicaTakeovers(round, inbox, delivery);
        using var verdicts = new WaitingVerdicts(_intake, delivery, round.Updates, context.Time);
        while (!round.IsOver())
        {
            if (verdicts.IsEmpty)
            {
                round.ReportProgress();
            }

            var item = await inbox.NextAsync(round.LongestWait(), cancellationToken);
            delivery.AskAgain(round.Updates);
            await HandleAsync(item, round, delivery, verdicts, layout, cancellationToken);
            takeovers.Review();
            round.Recount();
            await verdicts.ReviewAsync(inbox.HasNext, cancellationToken);
        }

        await verdicts.ConfirmAsync(cancellationToken);
        round.ReportProgress();
        if (round.HasReachedGoal)
        {
            Idle.Notify(round.Awaited, terms.Round, VerdictHead.NotNeeded);
        }

        return round.Updates;
    }

    /// <summary>
    /// The state changes that delete the round's updates. Commit them together with the result that replaces the updates.
    /// </summary>
    public IEnumerable<State.StateChange> Forget(CollectedRound round) => [.. _intake.Forget(round), .. Learn(round)];

    /// <summary>The changes that store a round's measurements of its workers; empty if no feature uses them.</summary>
    public IEnumerable<State.StateChange> Learn(CollectedRound round)
    {
        _participation.Report(round);
        return [.. _participation.Learn(round), .. _pace?.Learn(round) ?? []];
    }

    /// <summary>Notifies the workers below that a round continues without them, unless they may take part at another aggregator.</summary>
    public void PassOn(int round, VerdictHead verdict)
    {
        if (!_participation.SharesWorkers)
        {
            Idle.PassOn(round, verdict);
        }
    }

    /// <summary>Starts to accept the group's workers, if this aggregator shares them with other replicas.</summary>
    public Task OpenAsync(CancellationToken cancellationToken) => _participation.OpenAsync(cancellationToken);

    /// <summary>Sends the end of the job to the coordinator, if there is one.</summary>
    public Task EndAsync(Message end, CancellationToken cancellationToken) => _participation.EndAsync(end, cancellationToken);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Idle.DisposeAsync();
        await _participation.DisposeAsync();
    }

    private void RestartSum(int length, SumStep step)
    {
        if (_sum?.Length != length)
        {
            _sum = new ExactSum(length, step);
        }
        else
        {
            _sum.Restart(step);
        }
    }

    // The pace is set once per round, so a model that was already sent keeps its pace.
    private async Task<RoundTerms> PaceAsync(RoundTerms terms, IReadOnlyList<WorkerId> clients, CancellationToken cancellationToken) =>
        _pace is null || terms.Pace is not null ? terms : await _pace.PaceAsync(terms, clients, cancellationToken);

    // Opens the round for the workers that take part. The choice is stored before any of them is sent the model.
    private async Task<OpenRound> ChooseAsync(
        RoundTerms terms,
        OutgoingModel model,
        int length,
        RoundClock clock,
        int minimum,
        CancellationToken cancellationToken
    )
    {
        var groups = Members.Groups;
        var (cohort, choice) = await _participation.ChooseAsync(terms, Members, model, clock.Deadline, cancellationToken);
        terms = await PaceAsync(terms, choice?.Chosen ?? cohort, cancellationToken);
        var updates = new CollectedRound(choice is { Plan: > 0 } ? terms with { Plan = choice.Plan } : terms, cohort, length)
        {
            Absences = context.Absences,
            Groups = groups,
            Sum = _sum,
            Clock = clock,
            Choice = choice,
            Replicas = ReplicaSets.Of(context, inbox.Source),
            Replayed = context.Replay is { } script ? cohort.Count(script.Hostile(terms.Round).Contains) : null,
        };
        return new OpenRound(context, inbox, Members, _participation, clock, updates, minimum);
    }

    // Adds the updates stored before a restart. At a replica, they may come from trainers that now work with another replica.
    private async Task FoldStoredAsync(OpenRound round, ParameterLayout layout, CancellationToken cancellationToken)
    {
        await _intake.FoldStoredAsync(
            round.Updates,
            layout,
            !_participation.MovesWorkers || context.Replay is not null ? round.Required : [.. Members.All],
            cancellationToken
        );
        round.Add(round.Updates.Counted.Select(update => new WorkerId(update.Member)));
        round.Recount();
    }

    private void SendModel(OpenRound round, ModelDelivery delivery)
    {
        if (_participation.IncludesAllWorkers)
        {
            delivery.SendToAll(round.Updates, Members.All.Count);
        }
        else
        {
            delivery.SendTo(round.Updates, round.Updates.Choice?.Chosen ?? [.. round.Required], worker =>
                !_participation.MovesWorkers || round.Required.Contains(worker)
            );
        }
    }

    private async Task HandleAsync(
        ChannelEvent? item,
        OpenRound round,
        ModelDelivery delivery,
        WaitingVerdicts verdicts,
        ParameterLayout layout,
        CancellationToken cancellationToken
    )
    {
        if (item is null)
        {
            round.RemoveUnplanned();
            return;
        }

        Members.Note(item);
        round.Updates.Saw(item.Worker);
        switch (item)
        {
            case PeerJoined joined when !_participation.MovesWorkers:
                delivery.Greet(round.Updates, joined.Peer);
                break;
            case PeerJoined joined when _participation.Has(joined.Worker, round.Terms):
                round.Add([joined.Worker]);
                delivery.SendOnce(round.Updates, joined.Peer);
                break;
            case PeerJoined when !round.Updates.IsCounted(item.Worker):
                // This trainer now works with another replica.
                round.Remove([item.Worker]);
                delivery.Forget(item.Worker);
                break;
            case PeerLeft:
                delivery.Forget(item.Worker);
                break;
            case MessageArrived arrived:
                using (arrived)
                {
                    await TakeAsync(arrived, round, delivery, verdicts, layout, cancellationToken);
                }

                break;
        }
    }

    private async Task TakeAsync(
        MessageArrived arrived,
        OpenRound round,
        ModelDelivery delivery,
        WaitingVerdicts verdicts,
        ParameterLayout layout,
        CancellationToken cancellationToken
    )
    {
        switch (arrived.Message.Kind)
        {
            case MessageKind.Report:
                _intake.KeepReport(arrived);
                break;
            case MessageKind.Want when arrived.Message.Round == round.Terms.Round:
                delivery.Answer(round.Updates, arrived.Worker, arrived.Incarnation);
                break;
            case MessageKind.Update:
                var began = context.Time.GetTimestamp();
                var verdict = await _intake.JudgeAsync(
                    round.Updates,
                    layout,
                    round.Required,
                    arrived,
                    delivery.ModelBytes,
                    _pace?.SinceSent(arrived.Worker),
                    cancellationToken
                );
                round.Updates.Busy += context.Time.GetElapsedTime(began);
                if (verdict.Answer == VerdictHead.Unreported)
                {
                    delivery.AskLater(arrived.Worker, began);
                }
                else
                {
                    verdicts.Add(arrived.Worker, arrived.Message.Round, verdict);
                }

                // A large update is stored at once: a crash would cost a long transfer.
                if (arrived.Message.Body.Length > BlobPack.MaxBlobBytes)
                {
                    await verdicts.ConfirmAsync(cancellationToken);
                }

                break;
        }
    }
}
