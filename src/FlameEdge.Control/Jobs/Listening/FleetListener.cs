using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Metrics;
using FlameEdge.Control.Jobs.Repairing;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>Subscribes to the fleet's topics, and passes each message to the part of the controller that needs it.</summary>
internal sealed class FleetListener
{
    // Limits how many agents are read by name at once. Each read is a subscription, and every message is compared with all of them.
    private const int MaxReads = 128;
    private readonly ControllerParts _parts;
    private readonly ControllerWork _work;
    private readonly BrokerEcho _echo;
    private readonly ListingReplies _listing;
    private readonly AgentTopicPosts _posts;
    private readonly AgentRepeats _repeats;
    private readonly JobStateRepeats _states;
    private readonly Wakeup _reconnected = new();
    private int _reads;
    private int _connection;
    private bool _isWatchingModels;

    public FleetListener(ControllerParts parts, ControllerWork work)
    {
        _parts = parts;
        _work = work;
        _echo = new(parts);
        _listing = new(parts);
        _posts = new(parts);
        _repeats = new(parts, _posts);
        _states = new(parts);
        Retained = new(parts.Bulletin, PostAsync, parts.Logger);
    }

    /// <summary>Reads retained messages by their names, and passes them on like those of the subscriptions.</summary>
    public RetainedFleetNotices Retained { get; }

    private ControllerCore Core => _parts.Core;

    /// <summary>Subscribes to the fleet's topics.</summary>
    public void Start()
    {
        BulletinTopic[] topics =
        [
            BulletinTopic.AnyOfFleet(BulletinKind.Birth),
            BulletinTopic.AnyOfFleet(BulletinKind.State),
            BulletinTopic.AnyOfFleet(BulletinKind.Task),
            BulletinTopic.AnyOfFleet(BulletinKind.Metrics),
            BulletinTopic.AnyOfFleet(BulletinKind.Event),
            _parts.OwnTopic(BulletinKind.Config),
            BulletinTopic.AnyJob(BulletinKind.Desired),
            BulletinTopic.AnyJob(BulletinKind.State),
            BulletinTopic.AnyJob(BulletinKind.Round),
        ];
        foreach (var topic in topics)
        {
            _work.StartVital(token => WatchAsync(topic, token));
        }

        _work.StartVital(WatchAliveAsync);
        _work.StartVital(_posts.RunAsync);
        var births = new ActiveBirths(_parts);
        _work.Start("the birth message of the default controller", births.ReadDefaultAsync);
        _work.Start("the birth message of the active controller", births.ReadNamedAsync);
    }

    /// <summary>Sends the echo, the listing and the repeats that are due after a review, and subscribes to the monitors' reports.</summary>
    public void Follow(Effects effects)
    {
        if (effects.WantsEcho)
        {
            _echo.Send();
        }

        _listing.Reply(effects);
        _states.Follow(effects, _parts.Inbox.Now.Own);
        MissingWills.Post(Core, _posts, _parts.Inbox.Now.Own, effects);

        // Subscribe only once an agent may have a monitor, because access rights from an earlier version may not cover this topic.
        if (!_isWatchingModels && _parts.Live is { } live && Core.Fleet.Agents.Any(MayHaveMonitor))
        {
            _isWatchingModels = true;
            _work.Start("models of agents", token => WatchModelsAsync(live, token));
        }
    }

    private static bool MayHaveMonitor(SeenAgent agent) =>
        agent.Birth is { Uses: not null } or { Telemetry.Count: > 0 } or { TelemetrySummary: not null };

    private ValueTask PostAsync(Bulletin notice, CancellationToken cancellationToken) =>
        notice.Topic switch
        {
            { Job: null, Kind: BulletinKind.Metrics, Agent: { } agent } => _parts.Inbox.PostQuietAsync(
                now => TakeHeartbeat(agent, notice, now),
                cancellationToken
            ),
            { Job: null, Kind: BulletinKind.State or BulletinKind.Task, Agent: { } agent } => _parts.Inbox.PostQuietAsync(
                now => TakeFrequent(agent, notice, now),
                cancellationToken
            ),
            _ => _parts.Inbox.PostAsync(now => Take(notice, now), cancellationToken),
        };

    private async Task WatchAsync(BulletinTopic topic, CancellationToken cancellationToken)
    {
        await foreach (var notice in _parts.Bulletin.WatchAsync(topic, cancellationToken))
        {
            await PostAsync(notice, cancellationToken);
        }
    }

    // Subscribes again after each reconnect. The broker then resends which agents are connected; the state of the others is unknown.
    private async Task WatchAliveAsync(CancellationToken cancellationToken)
    {
        var hasEnded = false;
        while (!hasEnded)
        {
            await TaskGroup.RunAsync(cancellationToken, WatchOnceAsync, _reconnected.WaitAsync);
        }

        async Task WatchOnceAsync(CancellationToken token)
        {
            await WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Alive), token);
            hasEnded = !token.IsCancellationRequested;
        }
    }

    private async Task WatchModelsAsync(ILiveBoard live, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var message in live.WatchAsync(null, [LiveKind.Model], cancellationToken))
            {
                await _parts.Inbox.PostQuietAsync(_ => TakeModelReport(message), cancellationToken);
            }
        }
        catch (ChannelException exception)
        {
            _parts.Log.LogWarning(
                $"what agents report on their models cannot be read, so their votes and problems are unknown: {exception.Message}. "
                    + "Write the access rights again with `flame-edge topology acl`"
            );
        }
    }

    // A monitor that learns live reports new figures every minute, which need no review.
    private void TakeModelReport(LiveMessage message)
    {
        var agent = message.Topic.Agent.Value;
        if (Core.MayWork(agent) && Core.Monitors.Take(agent, message.Topic.Dataset, message.Payload.Span))
        {
            _parts.Inbox.AskForReview();
        }
    }

    private void Take(Bulletin notice, Moment now)
    {
        if (notice.Topic is { Job: null, Kind: BulletinKind.Event, Agent: { } sender } && BrokerEcho.Is(notice.Json.Span))
        {
            Core.Controllers.TakeEcho(sender.Value, now.Own);
        }

        if (notice.Topic == StandbyTopics.Active)
        {
            Core.Controllers.IsPaired = true;
            Core.NamedEpoch =
                FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth) is { } named && named.Controller == _parts.Options.Name
                    ? named.Epoch
                    : 0;
        }
        else if (notice.Topic == _parts.OwnTopic(BulletinKind.Event))
        {
            _echo.Take(notice.Json.Span);
        }
        else if (notice.Topic is { Job: null, Kind: BulletinKind.Event })
        {
            // Operators ask for listings here, and agents report refusals.
            _listing.Take(notice.Json.Span);
            Core.Fleet.Refused(notice.Topic.Agent?.Value ?? string.Empty, FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentEvent));
        }
        else if (notice.Topic == _parts.OwnTopic(BulletinKind.Alive))
        {
            TakeOwnSign(notice.Json.Span, now);
        }
        else
        {
            _states.Take(notice);
            Core.Intake.Take(notice, now);
        }
    }

    // Asks for a review only if needed: most state messages only report a new round, and most tasks are the controller's own.
    private void TakeFrequent(AgentId name, Bulletin notice, Moment now)
    {
        var agent = Core.Fleet.Find(name.Value);
        var state = agent?.State;
        var foreign = agent?.Foreign;
        Core.Intake.Take(notice, now);
        if (agent is null || agent.HasNewsSince(state) || !ReferenceEquals(agent.Foreign, foreign) || Core.Claims.Superseded is not null)
        {
            _parts.Inbox.AskForReview();
        }
    }

    private void TakeHeartbeat(AgentId agent, Bulletin notice, Moment now)
    {
        if (Core.MayWork(agent.Value))
        {
            Meet(agent, now);
            if (Core.Fleet.Find(agent.Value) is { } seen)
            {
                _repeats.TakeHeartbeat(seen, notice.Json.Span, now.Own);
            }
        }

        FleetMetrics.Take(Core.Fleet.Find(agent.Value), notice.Json);
    }

    // RabbitMQ sends no retained messages to a wildcard. An agent that connected first is found by its heartbeat, and read by name.
    private void Meet(AgentId agent, Moment now)
    {
        if (Core.Fleet.Find(agent.Value) is { IsSilent: true } or { IsUp: false, Alive.State: AliveNote.Online })
        {
            _parts.Inbox.AskForReview();
        }

        Core.Fleet.NoteHeartbeat(agent.Value, now.Own);
        var isUnknown = AgentRepeats.IsUnknown(Core.Fleet.Find(agent.Value));
        if (!isUnknown || !SafeName.IsSafe(agent.Value) || _work.IsRunning($"notices of {agent}"))
        {
            return;
        }

        if (Volatile.Read(ref _reads) < MaxReads)
        {
            _work.Start($"notices of {agent}", token => ReadAsync(agent, token));
        }
        else
        {
            // The agent's next heartbeat causes another attempt to read. The agent must not lose its workers meanwhile.
            Core.Fleet.Doubt(agent.Value, now.Own);
        }
    }

    private async Task ReadAsync(AgentId agent, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _reads);
        try
        {
            await Retained.ReadAsync(agent, cancellationToken);
            await _parts.Inbox.PostQuietAsync(now => _repeats.AfterRead(agent.Value, now.Own), cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref _reads);
        }
    }

    // Each connection of the controller has a higher number than the one before.
    private void TakeOwnSign(ReadOnlySpan<byte> json, Moment now)
    {
        if (
            PresenceJson.ReadAlive(json) is not { State: AliveNote.Online } sign
            || sign.Session != _parts.Options.Session
            || sign.Connection <= _connection
        )
        {
            return;
        }

        var isFirst = _connection == 0;
        _connection = sign.Connection;
        if (!isFirst)
        {
            _parts.Log.LogReconnected(_parts.Options.Name);
            _echo.Forget();
            Core.Fleet.Reconnected(now.Own);
            _reconnected.Send();
        }
    }
}
