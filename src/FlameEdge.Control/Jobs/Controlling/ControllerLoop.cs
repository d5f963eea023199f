using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Control.Jobs.Metrics;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Control.Jobs.Retiring;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Control.Jobs.Storing;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The controller's main loop. It handles received messages, reviews the fleet and carries out the effects.</summary>
internal sealed class ControllerLoop : IAsyncDisposable
{
    // The retained messages of a large fleet take seconds to arrive. An earlier review would send tasks that it must withdraw later.
    private const int BusyTurnNews = 100;
    private const int MaxSettlingTurns = 30;
    private readonly ControllerParts _parts;
    private readonly ControllerWork _work;
    private readonly ControllerContent _content;
    private readonly RetainedFleetNotices _retained;
    private readonly FleetListener _listener;
    private readonly FleetMetrics _metrics;
    private readonly IChannelBackend _channels;
    private readonly StandbyService _standbys;
    private readonly ProblemPoster _problems;
    private readonly Retirements _retirements;
    private bool _mustClaimAgain;
    private IReadOnlyList<WebhookReport>? _postedWebhooks;

    public ControllerLoop(ControllerParts parts, IChannelBackend channels, CancellationToken cancellationToken)
    {
        _parts = parts;
        _work = new(parts, cancellationToken);
        _content = new(parts, _work, channels);
        _channels = channels;
        _standbys = new(parts, channels);
        _problems = new(parts);
        _listener = new(parts, _work);
        _retained = _listener.Retained;
        _retirements = new(parts, _work, _retained, _standbys.Copies);
        _metrics = new(parts.Options.MeasuredAgents, parts.Inbox.Wake);
    }

    private ControllerCore Core => _parts.Core;

    private ControllerInbox Inbox => _parts.Inbox;

    /// <inheritdoc cref="Controller.RunAsync"/>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await (_parts.Options.StandsBy ? StandByAsync(cancellationToken) : BeginAsync(cancellationToken));
        await SettleAsync(cancellationToken);
        Core.CatchUpWithFleet(Inbox.Now);
        _work.StartVital(_parts.Outbox.RunAsync);
        _work.Start("the list of problems", _problems.WatchAsync);
        _metrics.Begin();
        while (true)
        {
            await TurnAsync(cancellationToken);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _metrics.End();
        await _work.DisposeAsync();
        await _content.DisposeAsync();
        await _standbys.DisposeAsync();
    }

    // Loads the state and reads the retained messages, before the controller claims an epoch.
    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        _listener.Start();
        await Deadline.TryAsync(_parts.Options.Settling, _parts.Time, ListenAsync, cancellationToken);
        RequireNoSuccessor();
    }

    // A claim would replace the successor's newer jobs, and then its copy, by this older state.
    private void RequireNoSuccessor()
    {
        if (Core.Controllers.SuccessorsOf(Core.Origin, Core.Claims.Stored, Core.Writer).FirstOrDefault() is { } other)
        {
            _parts.Options.HasSuccessor = true;
            throw new ChannelException($"controller '{other.Controller}' has gone on with this controller's state")
            {
                Fault = ChannelFault.Fenced,
            };
        }
    }

    // A standby watches the fleet all the time, so a lease counts from when the standby saw the agent go offline.
    private async Task StandByAsync(CancellationToken cancellationToken)
    {
        _listener.Start();
        await new StandbyWait(_parts, _channels).RunAsync(cancellationToken);
        _parts.Options.HasSuccessor = false;

        // The permission does not cover a later successor.
        _parts.Options.TakeOver = false;
        await LoadAsync(cancellationToken);
        Core.Intake.EndStandby(Inbox.Now);
    }

    private async Task LoadAsync(CancellationToken cancellationToken)
    {
        var state = _parts.State;
        var self = await state.ReadAsync(ControllerCore.Self, ControllerCore.Self, cancellationToken);
        var stored = await state.ListAsync(ControllerCore.Jobs, cancellationToken);
        var jobs = stored.Select(static entry => entry.Value).ToList();
        Core.Load(self, jobs, await PageReading.ReadAsync(jobs, state.BlobsOf(ContentEndpoint.Controller), cancellationToken));
        _standbys.Copies.Note(stored.Select(static job => new StateChange(ControllerCore.Jobs, job.Key, job.Value)));
        await LoadProblemsAsync(cancellationToken);
        _standbys.Begin();
        _parts.Loaded.TrySetResult();
    }

    private async Task LoadProblemsAsync(CancellationToken cancellationToken)
    {
        var stored = await _parts.State.ReadAsync(ControllerCore.Self, ProblemRecord.Key, cancellationToken);
        if (!_parts.Problems.Load(stored))
        {
            _parts.Log.LogWarning("the stored list of problems cannot be read, so the problems that still exist begin again");
        }
        else if (stored is not null)
        {
            _standbys.Copies.Note([new(ControllerCore.Self, ProblemRecord.Key, stored)]);
        }
    }

    // Claims the next epoch, then waits so that other controllers can object.
    private async Task SettleAsync(CancellationToken cancellationToken)
    {
        await ClaimAsync(cancellationToken);
        for (var turn = 0; turn < MaxSettlingTurns; turn++)
        {
            var known = Inbox.News;
            await Deadline.TryAsync(_parts.Options.Settling, _parts.Time, ListenAsync, cancellationToken);
            if (Inbox.News - known < BusyTurnNews)
            {
                break;
            }
        }

        _parts.Log.LogStarted(_parts.Options.Name, Core.Epoch, Core.Lives.Count);
    }

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Inbox.WaitAsync(cancellationToken);
            Inbox.RunNext();
            RequireInCharge();
        }
    }

    private async Task ClaimAsync(CancellationToken cancellationToken)
    {
        var claim = Core.Claim();
        await _parts.State.CommitAsync(claim, cancellationToken);
        _standbys.Copies.Note(claim);
        await _parts.Bulletin.PostAsync(_parts.OwnTopic(BulletinKind.Birth), Birth(), cancellationToken);

        // A birth with the former epoch may still be in the outbox, so another one follows it.
        _postedWebhooks = null;
    }

    private byte[] Birth() =>
        FleetJson.Write(_parts.Birth() with { Notify = Core.Webhooks, Copy = _standbys.Copies.Offered }, FleetJson.Default.ControllerBirth);

    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        if (_mustClaimAgain)
        {
            _mustClaimAgain = false;
            await ClaimAsync(cancellationToken);
            _parts.Log.LogClaimed(_parts.Options.Name, Core.Epoch);
        }

        var effects = Core.Review(Inbox.Now);
        _parts.Problems.Review(Inbox.Now, effects);
        _problems.Follow(Inbox.Now, effects);
        _metrics.Count(Core, _parts.Problems.Open, Inbox.Now, effects);
        RequireInCharge();
        if (!ReferenceEquals(_postedWebhooks, Core.Webhooks))
        {
            _postedWebhooks = Core.Webhooks;
            effects.Notices.Add((_parts.OwnTopic(BulletinKind.Birth), Birth()));
        }

        await CarryOutAsync(effects, cancellationToken);
        await Inbox.RunUntilReviewAsync(effects.DueIn, Core.Pace, cancellationToken);
        RequireInCharge();
        if (Core.Claims.TakeSourceToCheck(Inbox.Now.Own) is { } source)
        {
            _work.Start("a higher epoch", token => CheckEpochAsync(source, token));
        }

        foreach (var (sender, why, count) in Core.Intake.Ignored.TakeDue(Inbox.Now.Own))
        {
            _parts.Log.LogIgnored(sender, count, why);
        }
    }

    // Content and state are durable before anything is published.
    private async Task CarryOutAsync(Effects effects, CancellationToken cancellationToken)
    {
        await _content.StoreAsync(effects, cancellationToken);
        if (effects.Changes.Count > 0)
        {
            CrashPoint.Reach("controller-before-commit");
            await _parts.State.CommitAsync(effects.Changes, cancellationToken);
            CrashPoint.Reach("controller-after-commit");
        }

        await _content.OpenChannelsAsync(effects, cancellationToken);
        var offered = _standbys.Copies.Offered;
        await _standbys.FollowAsync(effects, cancellationToken);
        if (_standbys.Copies.Offered != offered)
        {
            _parts.Outbox.Post(_parts.OwnTopic(BulletinKind.Birth), Birth());
            effects.Notices.RemoveAll(notice => notice.Topic == _parts.OwnTopic(BulletinKind.Birth));
        }

        effects.Notices.ForEach(notice => _parts.Outbox.Post(notice.Topic, notice.Json));
        effects.Warnings.ForEach(_parts.Log.LogWarning);
        _retirements.Follow(effects);
        _listener.Follow(effects);
        await _content.FollowAsync(effects, _standbys.Copies.Kept, cancellationToken);
    }

    // An agent follows a higher epoch. Either another controller has taken over, which its messages show, or this one has lost its state.
    private async Task CheckEpochAsync(BulletinTopic source, CancellationToken cancellationToken)
    {
        if (await _retained.ReadClaimAsync(source, cancellationToken))
        {
            await Inbox.PostAsync(_ => _mustClaimAgain = true, cancellationToken);
        }
    }

    private void RequireInCharge()
    {
        if (Core.Claims.Superseded is { } why)
        {
            throw new ChannelException(why) { Fault = ChannelFault.Fenced };
        }
    }
}
