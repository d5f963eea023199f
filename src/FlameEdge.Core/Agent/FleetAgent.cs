using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// An agent in a fleet. It publishes its properties and state, reads its task, and runs the task's workers. The work survives restarts of
/// the agent, the controller and the broker.
/// </summary>
/// <remarks>An instance runs once. It stores everything important before it acts, so it may be killed at any moment.</remarks>
internal sealed partial class FleetAgent : IDisposable
{
    private static readonly TimeSpan s_turn = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_rereadBound = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_farewell = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_countKept = TimeSpan.FromMinutes(1);

    // The birth of an earlier run arrives at once. A later one comes from a second agent with the same name. Two such agents answer each
    // other at most this often.
    private static readonly TimeSpan s_formerBirthWindow = TimeSpan.FromSeconds(10);

    // A second agent publishes its birth at each connect, which takes up to a minute. After this time without one, it is gone.
    private static readonly TimeSpan s_alarmStays = TimeSpan.FromMinutes(5);

    // The incarnation is shifted left to make room for the channels' own counters.
    private const long HighestIncarnation = 1L << 38;

    private const int MaxNamedFolders = 16;
    private readonly FleetAgentSetup _setup;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly AgentMemory _memory;
    private readonly AgentCore _core;
    private readonly TaskReconciler _tasks;
    private readonly RetainedAgentNotices _notices;
    private readonly AsyncLock _changing = new();
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _session = Guid.NewGuid().ToString("N")[..12];
    private AgentCondition? _fixedCondition = AgentCondition.Init;
    private string? _fixedReason;
    private volatile string? _alarm;
    private long _alarmed;
    private volatile bool _isBirthOverwritten;
    private volatile bool _isAsked;
    private volatile bool _hasOldRights;
    private long _lastTurn;
    private long _started;
    private long _reportedBytes;

    /// <param name="setup">The agent's dependencies and settings.</param>
    public FleetAgent(FleetAgentSetup setup)
    {
        _setup = setup;
        _time = setup.Time;
        _logger = setup.Loggers.CreateLogger<FleetAgent>();
        _memory = new AgentMemory(setup.State);
        _notices = new RetainedAgentNotices(setup, () => Birth, StateNow);
        _core = new AgentCore(setup, new ComputeGate(setup.Facts.Birth.Limits.Threads), _notices.Changed);
        _tasks = new TaskReconciler(_core, _memory) { Repeated = AnswerRepeat };
        _lastTurn = _time.GetTimestamp();
    }

    /// <summary>Completes when the birth and the state are published, and the agent watches its task.</summary>
    public Task Ready => _ready.Task;

    /// <summary>The workers that run now.</summary>
    public IReadOnlyCollection<(JobId Job, WorkerId Worker)> Running => _core.Running;

    /// <summary>The number of this run of the agent; 0 before it runs.</summary>
    public long Incarnation => _core.Incarnation;

    /// <summary>The time since the last pass of the main loop, for a watchdog. The loop runs every second.</summary>
    public TimeSpan SinceTurn => _time.GetElapsedTime(Interlocked.Read(ref _lastTurn));

    /// <summary>The agent's current state.</summary>
    public AgentState State => StateNow();

    private AgentBirth Birth =>
        _core.Facts.Birth with
        {
            Incarnation = _core.Incarnation,
            Protocol = Protocol.Number,
            Session = _session,
            AliveSession = (_setup.Bulletin as IRepairingBulletin)?.Session,
            // A user's program in the place of a built-in one may read the whole plan.
            Supports = JobSlices.FittingPrograms.Any(_setup.Roles.IsOwn) ? [] : [JobSlices.Support],
            Uses = _setup.Models?.Uses is { Count: > 0 } uses ? uses : null,
        };

    /// <summary>Replaces the agent's facts, publishes them, and checks again whether each worker may run.</summary>
    public void Change(AgentFacts facts)
    {
        _core.Facts = facts;
        _notices.Changed();
        _tasks.Recheck();
    }

    public void Dispose() => _core.Compute.Dispose();

    /// <summary>Runs until cancelled. Then stops the workers and publishes the disconnected state.</summary>
    /// <exception cref="StateException">The agent's state store cannot be read or written.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await _memory.LoadAsync(cancellationToken);
        await _core.Kept.LoadAsync(cancellationToken);
        await KeepAsync(known => Named(known) with { Incarnation = known.Incarnation + 1 }, cancellationToken);
        _core.Incarnation = _memory.Known.Incarnation;
        _reportedBytes = _setup.Bytes?.BytesToday ?? 0;
        _started = _time.GetTimestamp();
        try
        {
            await TaskGroup.RunAsync(cancellationToken, WatchBirthAsync, ServeAsync);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The agent was asked to stop.
        }
        finally
        {
            await LeaveAsync(isWanted: cancellationToken.IsCancellationRequested && _setup.IsStopWanted());
        }
    }

    private async Task ServeAsync(CancellationToken cancellationToken)
    {
        await _notices.PostAsync(cancellationToken);
        var heartbeat = new Heartbeat(_core, _tasks);
        await TaskGroup.RunAsync(
            cancellationToken,
            _notices.RunAsync,
            WatchTaskAsync,
            token => _tasks.RunAsync(_changing, token),
            heartbeat.RunAsync,
            TurnAsync,
            WatchRequestsAsync,
            WatchRightsAsync,
            FetchModelsAsync
        );
    }

    private Task FetchModelsAsync(CancellationToken cancellationToken) =>
        _setup.Models is { } models
            ? new ModelFetch(_core, _tasks, models).RunAsync(cancellationToken)
            : Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);

    // The main loop answers, so that many requests get one answer.
    private Task WatchRequestsAsync(CancellationToken cancellationToken) =>
        _setup.Bulletin is IRepairingBulletin broker
            ? broker.WatchRequestsAsync(() => _isAsked = true, cancellationToken)
            : Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);

    private async Task WatchRightsAsync(CancellationToken cancellationToken)
    {
        await ((_setup.Bulletin as IRepairingBulletin)?.WatchRightsAsync(NoteAsync, cancellationToken) ?? Task.CompletedTask);
        await Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);

        Task NoteAsync(bool isOld)
        {
            if (isOld != _hasOldRights)
            {
                _hasOldRights = isOld;
                _notices.Changed();
            }

            return Task.CompletedTask;
        }
    }

    // Task revisions are counted for each agent name. Under a new name they begin at 1.
    private RememberedAgent Named(RememberedAgent known) =>
        known.Agent is { } former && former != _core.Agent.Value
            ? known with
            {
                Agent = _core.Agent.Value,
                Revision = 0,
                SignedTask = null,
            }
            : known with
            {
                Agent = _core.Agent.Value,
            };

    // The retained birth of an earlier run arrives first, because this subscribes before publishing. If the disk has lost that run, the
    // incarnation is raised above it.
    private async Task WatchBirthAsync(CancellationToken cancellationToken)
    {
        await foreach (var notice in _setup.Bulletin.WatchAsync(BulletinTopic.OfFleet(_core.Agent, BulletinKind.Birth), cancellationToken))
        {
            var seen = FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth);
            if (notice.Json.IsEmpty || seen?.Session == _session)
            {
                continue; // An operator has cleared the birth message, or this run has published it.
            }

            _isBirthOverwritten = true;
            if (
                seen is null
                || seen.Agent != _core.Agent.Value
                || seen.Incarnation > HighestIncarnation
                || seen.Incarnation < _core.Incarnation
            )
            {
                continue;
            }

            if (_time.GetElapsedTime(_started) < s_formerBirthWindow)
            {
                await KeepAsync(known => known with { Incarnation = seen.Incarnation + 1 }, cancellationToken);
                _core.Incarnation = _memory.Known.Incarnation;
            }
            else
            {
                // Two agents that outbid each other's incarnations would never stop.
                Interlocked.Exchange(ref _alarmed, _time.GetTimestamp());
                _alarm =
                    $"another process also runs as agent '{_core.Agent}' (run {seen.Incarnation}): stop one of them, or give it another name";
                LogAlarm(_alarm);
            }

            _notices.Changed();
        }
    }

    private async Task WatchTaskAsync(CancellationToken cancellationToken)
    {
        _fixedCondition = null;
        var notices = _setup
            .Bulletin.WatchAsync(BulletinTopic.OfFleet(_core.Agent, BulletinKind.Task), cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        await using (notices)
        {
            var next = notices.MoveNextAsync().AsTask();
            _ready.TrySetResult();
            _notices.Changed();
            while (await next)
            {
                _core.MustReadTask &= notices.Current.Json.IsEmpty;
                await _tasks.TakeAsync(notices.Current, cancellationToken);
                next = notices.MoveNextAsync().AsTask();
            }
        }
    }

    // A controller sends a request, and repeats the task, if it lacks one of the agent's messages.
    private void AnswerRepeat()
    {
        _notices.Repeat();
        (_setup.Bulletin as IRepairingBulletin)?.RepeatAlive();
    }

    // The main loop. It does periodic work, and a watchdog checks that it keeps running.
    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        var kept = _time.GetTimestamp();
        var repeated = kept;
        var contact = (_setup.Contact.LastLoss, _setup.Contact.Alert);
        while (true)
        {
            Interlocked.Exchange(ref _lastTurn, _time.GetTimestamp());
            if (
                _core.MustReadTask
                && _setup.Contact.IsConnected
                && _setup.Contact.Silence < _tasks.Jobs.Select(job => job.Lease).Append(s_rereadBound).Min()
            )
            {
                await ReadTaskAnewAsync(cancellationToken);
            }

            if (_core.HasNewRounds)
            {
                _core.HasNewRounds = false;
                _notices.Changed();
            }

            if ((_setup.Contact.LastLoss, _setup.Contact.Alert) is var found && found != contact)
            {
                contact = found;
                _notices.Changed();
            }

            if (_alarm is not null && _time.GetElapsedTime(Interlocked.Read(ref _alarmed)) >= s_alarmStays)
            {
                _alarm = null;
                _notices.Changed();
            }

            if (_isAsked)
            {
                _isAsked = false;
                AnswerRepeat();
            }

            if (_isBirthOverwritten && _time.GetElapsedTime(repeated) >= s_formerBirthWindow)
            {
                _isBirthOverwritten = false;
                repeated = _time.GetTimestamp();
                _notices.Repeat();
            }

            if (_time.GetElapsedTime(kept) >= s_countKept)
            {
                kept = _time.GetTimestamp();
                await KeepCountAsync(cancellationToken);
            }

            await Task.Delay(s_turn, _time, cancellationToken);
        }
    }

    private async Task ReadTaskAnewAsync(CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(_core.Agent, BulletinKind.Task);
        if (await _setup.Bulletin.ReadAsync(topic, s_rereadBound, cancellationToken) is { } notice)
        {
            _core.MustReadTask = false;
            await _tasks.TakeAsync(notice, cancellationToken);
        }
    }

    private async Task KeepCountAsync(CancellationToken cancellationToken)
    {
        if (_setup.Bytes is { } bytes)
        {
            try
            {
                await bytes.SaveAsync(cancellationToken);
            }
            catch (StateException)
            {
                // Counting continues in memory, and the count is stored when the disk has room.
            }

            _reportedBytes = bytes.BytesToday;
            _notices.Changed();
        }
    }

    private async Task KeepAsync(Func<RememberedAgent, RememberedAgent> change, CancellationToken cancellationToken)
    {
        using var held = await _changing.EnterAsync(cancellationToken);
        await _memory.KeepAsync(change(_memory.Known), _setup.StartState ?? _setup.State, cancellationToken);
    }

    private async Task LeaveAsync(bool isWanted)
    {
        await _tasks.StopAsync();
        _fixedReason = isWanted ? null : "it has ended with an error; see its log";
        _fixedCondition = AgentCondition.Disconnected;
        using var bound = new CancellationTokenSource(s_farewell, _time);
        try
        {
            await KeepCountAsync(bound.Token);
            await _notices.PostAsync(bound.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException or StateException)
        {
            // The broker publishes the last will instead.
        }
    }

    private AgentState StateNow()
    {
        // Read before the work, so that the reports are at least as new as this revision.
        var revision = _tasks.Revision;
        IReadOnlyList<WorkReport> work = _tasks.Reports;
        var (condition, reason) = ConditionOf(work);
        var setAside = _core.Kept.SetAside;
        return new AgentState
        {
            Agent = _core.Agent.Value,
            Incarnation = _core.Incarnation,
            State = condition,
            Reason = reason,
            Epoch = _memory.Known.Epoch,
            Revision = revision,
            Work = work,
            Config = _core.Facts.Config,
            BytesToday = _reportedBytes,
            HasOldRights = _hasOldRights ? true : null,
            LastLoss = _setup.Contact.LastLoss,
            SetAside = setAside.Count > 0 ? [.. setAside.TakeLast(MaxNamedFolders).Select(static key => $"{key}")] : null,
            SetAsideCount = setAside.Count > 0 ? setAside.Count : null,
        };
    }

    private (AgentCondition, string?) ConditionOf(IReadOnlyList<WorkReport> work)
    {
        if (_fixedCondition is { } condition)
        {
            return (condition, _fixedReason);
        }

        if ((_alarm ?? _setup.Contact.Alert ?? _core.Facts.Alert ?? _tasks.Mismatch) is { } alert)
        {
            return (AgentCondition.Alert, alert);
        }

        return work.Any(report => report.Phase is WorkPhase.Running or WorkPhase.Starting) ? (AgentCondition.Busy, null)
            : work.FirstOrDefault(report => report.Phase == WorkPhase.Waiting) is { } waiting ? (AgentCondition.Sleeping, waiting.Reason)
            : (AgentCondition.Ready, null);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Alarm}")]
    private partial void LogAlarm(string alarm);
}
