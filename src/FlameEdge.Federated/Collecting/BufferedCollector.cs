using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// The upper side of an asynchronous job. Each worker that is online gets the newest model, and updates are buffered until there are
/// enough for a step. No step waits for the slowest worker. Each update is durable before it is acknowledged, and counts once.
/// </summary>
/// <seealso href="https://arxiv.org/abs/2106.06639">Nguyen et al. 2022, algorithm 1, server</seealso>
internal sealed class BufferedCollector : IAsyncDisposable
{
    private readonly RoleContext _context;
    private readonly ChannelInbox _inbox;
    private readonly int _goal;
    private readonly Participation _participation;
    private readonly CohortMembers _members;
    private readonly ModelTickets _tickets;

    public BufferedCollector(RoleContext context, ChannelInbox inbox, BufferSettings settings, CancellationToken cancellationToken)
    {
        _context = context;
        _inbox = inbox;
        _goal = settings.Goal;
        Intake = new BufferIntake(context, inbox.Source, settings);
        _participation = Features.ParticipationOf(context, inbox);
        _members = new CohortMembers(context, inbox);
        _tickets = new ModelTickets(context, inbox, _participation, settings.Concurrency, cancellationToken);
    }

    /// <summary>Tracks which updates were counted, and which models they may start from.</summary>
    public BufferIntake Intake { get; }

    /// <summary>Joins the coordinator, if there is one.</summary>
    public Task JoinAsync(CancellationToken cancellationToken) => _participation.JoinAsync(cancellationToken);

    /// <summary>Announces that this replica accepts workers.</summary>
    public Task OpenAsync(CancellationToken cancellationToken) => _participation.OpenAsync(cancellationToken);

    /// <summary>Sends the end of the job to the coordinator, if there is one.</summary>
    public Task EndAsync(Message end, CancellationToken cancellationToken) => _participation.EndAsync(end, cancellationToken);

    /// <summary>Continues from a stored state, or begins another run.</summary>
    public void Restart(MiddleAggregatorState stored)
    {
        _tickets.Clear();
        Intake.Restart(stored);
    }

    /// <summary>Fills the buffer with stored and new updates until it is full or the deadline is over.</summary>
    /// <param name="terms">The round. Its number is also the number of the model.</param>
    /// <param name="model">The model that workers start from.</param>
    /// <param name="cohort">The workers that could take part.</param>
    /// <param name="superseded">Ends the waiting, but not the storing of an update.</param>
    /// <param name="cancellationToken">Ends both the waiting and the storing.</param>
    public async Task<CollectedRound> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        FedBuff buffer,
        ParameterLayout layout,
        IReadOnlyList<WorkerId> cohort,
        CancellationToken superseded,
        CancellationToken cancellationToken
    )
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(superseded, cancellationToken);
        var updates = await ChooseAsync(terms, model, cohort, layout.Length, either.Token);
        var clock = new RoundClock(_context, _context.Job.Rounds.Deadline);

        // Sends outlive the step, and a body that is not a view of the model is overwritten two steps later.
        var step = new OpenStep(updates, buffer, layout, model.IsView ? model.Body : new ReadOnlySequence<byte>(model.Body.ToArray()));
        await Intake.BeginAsync(step, cancellationToken);
        _tickets.TopUp(step, Intake.Taken);
        while (buffer.Count < _goal && clock.Left > TimeSpan.Zero)
        {
            _context.Observer.RoundProgress(_context.Worker.Id, terms.Round, _inbox.Present.Count, buffer.Count, _goal);
            if (await _inbox.NextAsync(LongestWait(step, clock), either.Token) is not { } item)
            {
                // The deadline may have moved during the wait.
                if (LongestWait(step, clock) > TimeSpan.Zero && _context.Queue is not null)
                {
                    continue;
                }

                break;
            }

            await HandleAsync(item, step, cancellationToken);
            if (buffer.Count < _goal)
            {
                _tickets.TopUp(step, Intake.Taken);
            }
        }

        updates.Unanswered = _tickets.Unanswered();
        _participation.Report(updates);
        return updates;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _tickets.DisposeAsync();
        await _participation.DisposeAsync();
    }

    private async Task<CollectedRound> ChooseAsync(
        RoundTerms terms,
        OutgoingModel model,
        IReadOnlyList<WorkerId> cohort,
        int length,
        CancellationToken cancellationToken
    )
    {
        // If trainers move between replicas, each one is checked when it is sent a model.
        var choice = _participation.MovesWorkers
            ? null
            : (await _participation.ChooseAsync(terms, _members, model, _context.Job.Rounds.Deadline, cancellationToken)).Choice;
        var planned = choice is { Plan: > 0 } ? terms with { Plan = choice.Plan } : terms;
        return new CollectedRound(planned, cohort, length) { IsAsynchronous = true, Choice = choice };
    }

    // If all trainers gave their update of this model to another replica, the step ends early to get the next model.
    private TimeSpan LongestWait(OpenStep step, RoundClock clock) =>
        _tickets.IsEmpty && _participation.PatienceBehind(step.Terms) is { } patience && patience < clock.Deadline
            ? patience - clock.Elapsed
            : clock.Left;

    private async Task HandleAsync(ChannelEvent item, OpenStep step, CancellationToken cancellationToken)
    {
        using var message = item as MessageArrived;
        step.Updates.Saw(item.Worker);
        switch (item)
        {
            case PeerLeft:
                _tickets.Close(item.Worker);
                break;
            case MessageArrived { Message.Kind: MessageKind.Update } update:
                await TakeAsync(update, step, cancellationToken);
                break;
            case MessageArrived { Message.Kind: MessageKind.Report } report:
                Intake.KeepReport(report);
                break;
        }
    }

    private async Task TakeAsync(MessageArrived update, OpenStep step, CancellationToken cancellationToken)
    {
        var began = _context.Time.GetTimestamp();
        var verdict = await Intake.JudgeAsync(step, update, _tickets.AgeOf, cancellationToken);
        _tickets.Close(update.Worker);
        step.Updates.Busy += _context.Time.GetElapsedTime(began);
        _tickets.SendVerdict(update.Worker, update.Message.Round, verdict);
    }
}
