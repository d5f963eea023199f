using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Coordination;

/// <summary>
/// Assigns trainers to middle aggregators and decides which of these aggregators take part, from the times of earlier rounds. The top
/// aggregator asks for a plan before each round. The coordinator never receives a model. Steps: <c>initialize &gt;&gt; coordinate* &gt;&gt;
/// leave</c>. Settings of its role: <c>stragglerFactor</c>, <c>longestBackOff</c>, <c>every</c>.
/// </summary>
internal sealed class Coordinator(RoleContext context) : IRole
{
    private const string Collection = "coordination";

    // Each placement in a fleet has its own range of plan numbers.
    private const int PlansOfPlacement = 100_000;

    // A slow aggregator must not delay the others. An aggregator that misses a plan asks for it.
    private static readonly TimeSpan s_delivery = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);
    private readonly CoordinatorChannels _channels = new(context);
    private readonly Dictionary<string, CoordinationMessage> _measured = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _delays = new(StringComparer.Ordinal);
    private readonly HashSet<string> _delivered = new(StringComparer.Ordinal);
    private OpenCoordinator? _open;
    private CoordinatorState? _state;
    private (WorkerId Worker, long Incarnation)? _asker;
    private long _lastReceivedAt;
    private bool _isOver;

    private OpenCoordinator Open => StepOrder.After("initialize", _open);

    private RoundSpec Rounds => context.Job.Rounds;

    private WorkerId Self => context.Worker.Id;

    // The upper half of an incarnation counts the worker's placements.
    private int FormerPlans => (int)Math.Clamp(((_channels.Top.Endpoint.Incarnation >> 32) - 1) * PlansOfPlacement, 0, int.MaxValue / 2);

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> Loop.Until(() => _isOver, new Tasklet("coordinate", CoordinateAsync))
        >> new Tasklet("leave", LeaveAsync);

    public async ValueTask DisposeAsync()
    {
        if (_open is not null)
        {
            await _open.Answers.DisposeAsync();
        }

        await _channels.DisposeAsync();
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        _open = new(
            new Planner(CoordinationSettings.Of(context.Role, _channels.IsAsynchronous)),
            new BackgroundSends(_channels.Top, context.Time, context.Logger, cancellationToken)
        );
        if (await context.State.ReadAsync(Collection, Self.Value, cancellationToken) is { } json)
        {
            _state = FederatedJson.Read(json, PlanJson.Default.CoordinatorState);
        }

        _lastReceivedAt = context.Time.GetTimestamp();
        await _channels.JoinAsync(cancellationToken);
    }

    private async Task CoordinateAsync(CancellationToken cancellationToken)
    {
        var (channel, item) = await _channels.NextAsync(Left(), cancellationToken);
        if (item is null)
        {
            return;
        }

        if (channel == _channels.Top)
        {
            _lastReceivedAt = context.Time.GetTimestamp();
        }

        // A top aggregator that has moved may ask before this worker sees it. The answer could not be sent then.
        if (item is PeerJoined { Peer: var peer } && _asker == (peer.Worker, peer.Incarnation) && _state is not null)
        {
            SendPlan(peer.Worker, _state);
        }

        if (item is MessageArrived arrived)
        {
            using (arrived)
            {
                await TakeAsync(channel!, arrived, cancellationToken); // The event came from a channel, so the channel is not null.
            }
        }
    }

    // A whole round passes between two questions. If the top aggregator is offline, only the patience applies.
    private TimeSpan Left()
    {
        var bound = _channels.Top.Peers.Count > 0 ? context.LongestSilence : Rounds.Patience;
        var left = bound - context.Time.GetElapsedTime(_lastReceivedAt);
        return left > TimeSpan.Zero
            ? left
            : throw new JobFailedException(
                $"{Self} received nothing from {_channels.Top.Endpoint.OtherRole} for {bound.TotalSeconds:0} s. Start it, or raise rounds.patience."
            )
            {
                IsTimeout = true,
            };
    }

    private async Task TakeAsync(IChannel channel, MessageArrived arrived, CancellationToken cancellationToken)
    {
        if (arrived.Message.Kind == MessageKind.End)
        {
            _isOver |= channel == _channels.Top;
            return;
        }

        if (arrived.Message.Kind != MessageKind.Plan)
        {
            return;
        }

        try
        {
            var message = CoordinationMessage.Read(arrived.Message);
            if (message.Step == CoordinationMessage.Ask && channel == _channels.Top)
            {
                await AnswerAsync(arrived.Worker, message, cancellationToken);
                _asker = (arrived.Worker, arrived.Incarnation);
            }
            else if (channel == _channels.Middle && message.Step == CoordinationMessage.Ask)
            {
                await RepeatAsync(arrived.Worker, message, cancellationToken);
            }
            else if (channel == _channels.Middle && message.Step == CoordinationMessage.Measured)
            {
                _measured[arrived.Worker.Value] = message;
            }
        }
        catch (PayloadException)
        {
            // Ignore an unreadable message. An aggregator that needs an answer asks again.
        }
    }

    private async Task AnswerAsync(WorkerId top, CoordinationMessage question, CancellationToken cancellationToken)
    {
        // Aggregators ignore a plan with a lower number than theirs. The top aggregator may have moved too, and then knows no number.
        var used = Math.Max(FormerPlans, question.Number);
        if (_state?.Run != question.Run || _state.Plan < used)
        {
            _state = new() { Run = question.Run, Plan = used };
            _delivered.Clear();
        }

        if (_state.Assignment.Count == 0 || _state.Round != question.Round)
        {
            if (_state.Assignment.Count == 0)
            {
                await _channels.SettleAsync(s_settling, cancellationToken);
            }

            var before = _state;
            var next = Open.Planner.Decide(
                Open.Planner.Learn(
                    _state,
                    question.Seconds ?? new Dictionary<string, double?>(StringComparer.Ordinal),
                    _measured,
                    question.Waiting
                ),
                question.Round,
                _channels.Groups(),
                _channels.Present()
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
        await DeliverAsync(_state, cancellationToken);
        if (isNew)
        {
            CoordinationEvents.Publish(context, _state, _delays);
        }

        SendPlan(top, _state);
        CrashPoint.Reach("plan-answered");
    }

    private void SendPlan(WorkerId top, CoordinatorState current)
    {
        var answer = new CoordinationMessage
        {
            Step = CoordinationMessage.Plan,
            Run = current.Run,
            Round = current.Round,
            Number = current.Plan,
            Members = [.. current.Assignment.Keys],
        }.ToMessage();
        Open.Answers.Send(top, () => answer, () => ReferenceEquals(_state, current) && _channels.Top.Peers.Any(peer => peer.Worker == top));
    }

    // Each middle aggregator gets its part of the plan before the top aggregator acts on it. A crash of the coordinator then blocks no
    // worker. The delivery also measures the round-trip delay.
    private Task DeliverAsync(CoordinatorState plan, CancellationToken cancellationToken) =>
        Task.WhenAll(
            plan.Assignment.Keys.Where(name => !_delivered.Contains(name))
                .ToList()
                .Select(name => DeliverAsync(new WorkerId(name), plan, cancellationToken))
        );

    private async Task DeliverAsync(WorkerId aggregator, CoordinatorState plan, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(s_delivery, context.Time, cancellationToken);
        var start = context.Time.GetTimestamp();
        try
        {
            await _channels.Middle.SendAsync(aggregator, PartOf(aggregator, plan), deadline.Token);
            lock (_delivered)
            {
                _delivered.Add(aggregator.Value);
                _delays[aggregator.Value] = context.Time.GetElapsedTime(start).TotalSeconds;
            }
        }
        catch (Exception error)
            when (error is ChannelException || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            // The aggregator is offline. It asks for the plan when it returns and a model names this plan.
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
            await DeliverAsync(aggregator, _state, cancellationToken);
        }
    }

    private static Message PartOf(WorkerId aggregator, CoordinatorState plan) =>
        new CoordinationMessage
        {
            Step = CoordinationMessage.Plan,
            Run = plan.Run,
            Round = plan.Round,
            Number = plan.Plan,
            Members = plan.Assignment[aggregator.Value],
        }.ToMessage();

    private Task LeaveAsync(CancellationToken cancellationToken) =>
        Farewell.SendAsync(
            Farewell.Short,
            context.Time,
            _channels.LeaveAsync,
            cause => context.Observer.Say(Self, $"could not notify the other workers that it leaves: {cause}"),
            cancellationToken
        );

    private sealed record OpenCoordinator(Planner Planner, BackgroundSends Answers);
}
