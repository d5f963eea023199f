using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Coordination;

/// <summary>
/// Says which trainer works with which aggregator in the middle, and which of these take part, by what former rounds took. The top aggregator asks before each round; models never pass here.
/// Steps: <c>initialize &gt;&gt; coordinate* &gt;&gt; leave</c>. Settings of its role: <c>stragglerFactor</c>, <c>longestBackOff</c>, <c>every</c>.
/// </summary>
public sealed class Coordinator(RoleContext context) : IRole
{
    private const string Collection = "coordination";

    // Aggregators ask by themselves for a plan that did not reach them; who is slow to take one must not hold the others up.
    private static readonly TimeSpan s_delivery = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);
    private readonly CoordinatorChannels _seats = new(context);
    private readonly Dictionary<string, CoordinationMessage> _measured = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _delays = new(StringComparer.Ordinal);
    private readonly HashSet<string> _delivered = new(StringComparer.Ordinal);
    private Planner? _planner;
    private BackgroundSends? _answers;
    private CoordinatorState? _state;
    private long _heard;
    private bool _isOver;

    private RoundSpec Rounds => context.Job.Rounds;

    private WorkerId Self => context.Worker.Id;

    /// <inheritdoc/>
    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> Loop.Until(() => _isOver, new Tasklet("coordinate", CoordinateAsync))
        >> new Tasklet("leave", LeaveAsync);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_answers is not null)
        {
            await _answers.DisposeAsync();
        }

        await _seats.DisposeAsync();
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        _planner = new Planner(CoordinationSettings.Of(context.Role, _seats.IsAsynchronous));
        _answers = new BackgroundSends(_seats.Top, context.Time, context.Logger, cancellationToken);
        if (await context.State.ReadAsync(Collection, Self.Value, cancellationToken) is { } json)
        {
            _state = FederatedJson.Read(json, PlanJson.Default.CoordinatorState);
        }

        _heard = context.Time.GetTimestamp();
        await _seats.JoinAsync(cancellationToken);
    }

    private async Task CoordinateAsync(CancellationToken cancellationToken)
    {
        var (channel, item) = await _seats.NextAsync(Left(), cancellationToken);
        if (item is null)
        {
            return;
        }

        if (channel == _seats.Top)
        {
            _heard = context.Time.GetTimestamp();
        }

        if (item is MessageArrived arrived)
        {
            using (arrived)
            {
                await TakeAsync(channel!, arrived, cancellationToken); // Not null: it brought something.
            }
        }
    }

    // Between two questions lies a round; without a top there is nothing to wait for but its return.
    private TimeSpan Left()
    {
        var bound = _seats.Top.Peers.Count > 0 ? (Rounds.Deadline * 2) + Rounds.Patience : Rounds.Patience;
        var left = bound - context.Time.GetElapsedTime(_heard);
        return left > TimeSpan.Zero
            ? left
            : throw new JobFailedException(
                $"{Self} received nothing from {_seats.Top.Endpoint.OtherRole} for {bound.TotalSeconds:0} s. Start it, or raise rounds.patience."
            )
            {
                IsTimeout = true,
            };
    }

    private async Task TakeAsync(IChannel channel, MessageArrived arrived, CancellationToken cancellationToken)
    {
        if (arrived.Message.Kind == MessageKind.End)
        {
            _isOver |= channel == _seats.Top;
            return;
        }

        if (arrived.Message.Kind != MessageKind.Plan)
        {
            return;
        }

        try
        {
            var message = CoordinationMessage.Read(arrived.Message);
            if (message.Step == CoordinationMessage.Ask && channel == _seats.Top)
            {
                await AnswerAsync(arrived.Worker, message, cancellationToken);
            }
            else if (channel == _seats.Middle && message.Step == CoordinationMessage.Ask)
            {
                await RepeatAsync(arrived.Worker, message, cancellationToken);
            }
            else if (channel == _seats.Middle && message.Step == CoordinationMessage.Measured)
            {
                _measured[arrived.Worker.Value] = message;
            }
        }
        catch (PayloadException)
        {
            // A message that cannot be read is none; whoever needs an answer asks again.
        }
    }

    private async Task AnswerAsync(WorkerId top, CoordinationMessage question, CancellationToken cancellationToken)
    {
        if (_state?.Run != question.Run)
        {
            // One that lost its disk must not give numbers that are taken.
            _state = new() { Run = question.Run, Plan = Math.Max(0, question.Number) };
            _delivered.Clear();
        }

        if (_state.Assignment.Count == 0 || _state.Round != question.Round)
        {
            if (_state.Assignment.Count == 0)
            {
                await _seats.SettleAsync(s_settling, cancellationToken);
            }

            var before = _state;
            var next = _planner!.Decide(
                _planner.Learn(
                    _state,
                    question.Seconds ?? new Dictionary<string, double?>(StringComparer.Ordinal),
                    _measured,
                    question.Waiting
                ),
                question.Round,
                _seats.Groups(),
                _seats.Present()
            );
            await context.State.CommitAsync(
                [new StateChange(Collection, Self.Value, FederatedJson.Write(next, PlanJson.Default.CoordinatorState), IsManifest: true)],
                cancellationToken
            );
            CrashPoint.Reach("plan-kept");
            _state = next;
            if (_state.Plan != before.Plan)
            {
                _delivered.Clear();
            }
        }

        var isNew = _delivered.Count == 0;
        await DeliverAsync(cancellationToken);
        if (isNew)
        {
            CoordinationEvents.Tell(context, _state, _delays);
        }

        var current = _state;
        var answer = new CoordinationMessage
        {
            Step = CoordinationMessage.Plan,
            Run = current.Run,
            Round = current.Round,
            Number = current.Plan,
            Members = [.. current.Assignment.Keys],
        }.ToMessage();
        _answers!.Send(top, () => answer, () => ReferenceEquals(_state, current) && _seats.Top.Peers.Any(peer => peer.Worker == top));
        CrashPoint.Reach("plan-answered");
    }

    // Before the top acts on it, each aggregator of the plan has its part: a coordinator that dies then holds nobody up. The time it takes is the delay to it and back.
    private Task DeliverAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(
            _state!
                .Assignment.Keys.Where(name => !_delivered.Contains(name))
                .ToList()
                .Select(name => DeliverAsync(new WorkerId(name), cancellationToken))
        );

    private async Task DeliverAsync(WorkerId aggregator, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(s_delivery, context.Time, cancellationToken);
        var start = context.Time.GetTimestamp();
        try
        {
            await _seats.Middle.SendAsync(aggregator, PartOf(aggregator), deadline.Token);
            lock (_delivered)
            {
                _delivered.Add(aggregator.Value);
                _delays[aggregator.Value] = context.Time.GetElapsedTime(start).TotalSeconds;
            }
        }
        catch (Exception error)
            when (error is ChannelException || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            // It is away: it asks when it is back and a model names this plan.
        }
    }

    private async Task RepeatAsync(WorkerId aggregator, CoordinationMessage question, CancellationToken cancellationToken)
    {
        if (
            _state is not null
            && _state.Run == question.Run
            && _state.Plan == question.Number
            && _state.Assignment.ContainsKey(aggregator.Value)
        )
        {
            await DeliverAsync(aggregator, cancellationToken);
        }
    }

    private Message PartOf(WorkerId aggregator) =>
        new CoordinationMessage
        {
            Step = CoordinationMessage.Plan,
            Run = _state!.Run,
            Round = _state.Round,
            Number = _state.Plan,
            Members = _state.Assignment[aggregator.Value],
        }.ToMessage();

    private Task LeaveAsync(CancellationToken cancellationToken) =>
        Farewell.SendAsync(
            Farewell.Short,
            context.Time,
            _seats.LeaveAsync,
            cause => context.Observer.Say(Self, $"could not tell the others that it leaves: {cause}"),
            cancellationToken
        );
}
