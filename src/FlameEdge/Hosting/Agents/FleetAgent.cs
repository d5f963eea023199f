using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting.Agents;

/// <summary>A device in a fleet: it says what it is and how it is, reads what it should run, and runs it, through restarts of everybody.</summary>
/// <remarks>Runs once. All that it must not forget is in the state store before it is acted on, so it may be killed at any moment.</remarks>
public sealed partial class FleetAgent : IDisposable
{
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RereadBound = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CountKept = TimeSpan.FromMinutes(1);

    // A former run's birth comes at once; whoever comes later is a second agent of the same name. Two of them must not answer each other more often than this.
    private static readonly TimeSpan LookingBack = TimeSpan.FromSeconds(10);

    // A second agent posts its birth whenever it is connected, which takes it up to a minute: after so long without one it is gone.
    private static readonly TimeSpan AlarmStays = TimeSpan.FromMinutes(5);

    // It is shifted to make room for the channels' own counts.
    private const long HighestIncarnation = 1L << 38;
    private readonly FleetAgentSetup setup;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly AgentMemory memory;
    private readonly AgentCore core;
    private readonly TaskReconciler tasks;
    private readonly RetainedAgentNotices board;
    private readonly AsyncLock changing = new();
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string session = Guid.NewGuid().ToString("N")[..12];
    private AgentCondition? fixedCondition = AgentCondition.Init;
    private string? fixedReason;
    private volatile string? alarm;
    private long alarmed;
    private volatile bool isBirthOverwritten;
    private long lastTurn;
    private long started;
    private long bytesTold;

    /// <param name="setup">All it needs.</param>
    public FleetAgent(FleetAgentSetup setup)
    {
        this.setup = setup;
        time = setup.Time;
        logger = setup.Loggers.CreateLogger<FleetAgent>();
        memory = new AgentMemory(setup.State);
        board = new RetainedAgentNotices(setup, () => Birth, StateNow);
        core = new AgentCore(setup, new ComputeGate(setup.Facts.Birth.Limits.Threads), board.Changed);
        tasks = new TaskReconciler(core, memory);
        lastTurn = time.GetTimestamp();
    }

    /// <summary>Completes when birth and state are posted and the task is watched.</summary>
    public Task Ready => ready.Task;

    /// <summary>The workers that run now.</summary>
    public IReadOnlyCollection<(JobId Job, WorkerId Worker)> Running => core.Running;

    /// <summary>Which run of the agent this is; 0 before it runs.</summary>
    public long Incarnation => core.Incarnation;

    /// <summary>Time since its main loop last turned, for a watchdog: it turns every second.</summary>
    public TimeSpan SinceTurn => time.GetElapsedTime(Interlocked.Read(ref lastTurn));

    /// <summary>How it is.</summary>
    public AgentState State => StateNow();

    // A user's program in the place of a built-in one may read the whole plan.
    private string[] SliceSupport => JobSlices.FittingPrograms.Any(setup.Roles.IsOwn) ? [] : [JobSlices.Support];

    private AgentBirth Birth => core.Facts.Birth with
    {
        Incarnation = core.Incarnation,
        Session = session,
        Supports = [DatasetNames.Support, StartModel.Support, KindCatalog.Support, DataRules.Support, .. SliceSupport],
        Uses = setup.Models?.Uses is { Count: > 0 } uses ? uses : null,
    };

    /// <summary>It is something else from now on: told to the fleet, and every worker is looked at again.</summary>
    public void Change(AgentFacts facts)
    {
        core.Facts = facts;
        board.Changed();
        tasks.LookAgain();
    }

    /// <inheritdoc/>
    public void Dispose() => core.Compute.Dispose();

    /// <summary>Runs until cancelled, then stops its workers and says good-bye.</summary>
    /// <exception cref="StateException">Its own memory cannot be read or written.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await memory.LoadAsync(cancellationToken);
        await KeepAsync(known => Named(known) with { Incarnation = known.Incarnation + 1 }, cancellationToken);
        core.Incarnation = memory.Known.Incarnation;
        bytesTold = setup.Bytes?.BytesToday ?? 0;
        started = time.GetTimestamp();
        try
        {
            await TaskGroup.RunAsync(cancellationToken, WatchBirthAsync, ServeAsync);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // It was asked to stop.
        }
        finally
        {
            await LeaveAsync(isWanted: cancellationToken.IsCancellationRequested && setup.IsStopWanted());
        }
    }

    private async Task ServeAsync(CancellationToken cancellationToken)
    {
        await board.PostAsync(cancellationToken);
        var heartbeat = new Heartbeat(core, tasks);
        await TaskGroup.RunAsync(cancellationToken, board.RunAsync, WatchTaskAsync, heartbeat.RunAsync, TurnAsync, FetchModelsAsync);
    }

    private Task FetchModelsAsync(CancellationToken cancellationToken) =>
        setup.Models is { } models ? new ModelFetch(core, tasks, models).RunAsync(cancellationToken)
            : Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);

    // Tasks are counted for each name: under a new one they begin at 1.
    private RememberedAgent Named(RememberedAgent known) =>
        known.Agent is { } former && former != core.Agent.Value ? known with { Agent = core.Agent.Value, Revision = 0, SignedTask = null } : known with { Agent = core.Agent.Value };

    // Subscribed before the birth is posted: what stands there of a former run comes first, and is outdone where the disk has forgotten it.
    private async Task WatchBirthAsync(CancellationToken cancellationToken)
    {
        await foreach (var notice in setup.Bulletin.WatchAsync(BulletinTopic.OfFleet(core.Agent, BulletinKind.Birth), cancellationToken))
        {
            var seen = FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth);
            if (notice.Json.IsEmpty || seen?.Session == session)
            {
                continue; // An operator has cleared it, or it is the agent's own.
            }

            isBirthOverwritten = true;
            if (seen is null || seen.Agent != core.Agent.Value || seen.Incarnation > HighestIncarnation || seen.Incarnation < core.Incarnation)
            {
                continue;
            }

            if (time.GetElapsedTime(started) < LookingBack)
            {
                await KeepAsync(known => known with { Incarnation = seen.Incarnation + 1 }, cancellationToken);
                core.Incarnation = memory.Known.Incarnation;
            }
            else
            {
                // Outdoing each other for ever would help nobody.
                Interlocked.Exchange(ref alarmed, time.GetTimestamp());
                alarm = $"another process also runs as agent '{core.Agent}' (run {seen.Incarnation}): stop one of them, or give it another name";
                LogAlarm(alarm);
            }

            board.Changed();
        }
    }

    private async Task WatchTaskAsync(CancellationToken cancellationToken)
    {
        fixedCondition = null;
        var notices = setup.Bulletin.WatchAsync(BulletinTopic.OfFleet(core.Agent, BulletinKind.Task), cancellationToken).GetAsyncEnumerator(cancellationToken);
        await using (notices)
        {
            var next = notices.MoveNextAsync().AsTask();
            ready.TrySetResult();
            board.Changed();
            while (await next)
            {
                await TakeAsync(notices.Current, cancellationToken);
                next = notices.MoveNextAsync().AsTask();
            }
        }
    }

    private async Task TakeAsync(Bulletin task, CancellationToken cancellationToken)
    {
        using var held = await changing.EnterAsync(cancellationToken);
        await tasks.TakeAsync(task, cancellationToken);
    }

    // The main loop: what is due is done, and a watchdog sees that it turns.
    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        var kept = time.GetTimestamp();
        var repeated = kept;
        var contact = (setup.Contact.LastLoss, setup.Contact.Alert);
        while (true)
        {
            Interlocked.Exchange(ref lastTurn, time.GetTimestamp());
            if (core.MustReadTask && setup.Contact.IsConnected
                && setup.Contact.Silence < tasks.Jobs.Select(job => job.Lease).Append(RereadBound).Min())
            {
                await ReadTaskAnewAsync(cancellationToken);
            }

            if (core.HasNewRounds)
            {
                core.HasNewRounds = false;
                board.Changed();
            }

            if ((setup.Contact.LastLoss, setup.Contact.Alert) is var found && found != contact)
            {
                contact = found;
                board.Changed();
            }

            if (alarm is not null && time.GetElapsedTime(Interlocked.Read(ref alarmed)) >= AlarmStays)
            {
                alarm = null;
                board.Changed();
            }

            if (isBirthOverwritten && time.GetElapsedTime(repeated) >= LookingBack)
            {
                isBirthOverwritten = false;
repeated = time.GetTimestamp();
                board.RepeatBirth();
            }

            if (time.GetElapsedTime(kept) >= CountKept)
            {
                kept = time.GetTimestamp();
                await KeepCountAsync(cancellationToken);
            }

            await Task.Delay(Turn, time, cancellationToken);
        }
    }

    private async Task ReadTaskAnewAsync(CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(core.Agent, BulletinKind.Task);
        if (await setup.Bulletin.ReadAsync(topic, RereadBound, cancellationToken) is { } notice)
        {
            core.MustReadTask = false;
            await TakeAsync(notice, cancellationToken);
            tasks.LookAgain();
        }
    }

    private async Task KeepCountAsync(CancellationToken cancellationToken)
    {
        if (setup.Bytes is { } bytes)
        {
            try
            {
                await bytes.SaveAsync(cancellationToken);
            }
            catch (StateException)
            {
                // It is counted on in memory, and kept when the disk has room.
            }

            bytesTold = bytes.BytesToday;
            board.Changed();
        }
    }

    private async Task KeepAsync(Func<RememberedAgent, RememberedAgent> change, CancellationToken cancellationToken)
    {
        using var held = await changing.EnterAsync(cancellationToken);
        await memory.KeepAsync(change(memory.Known), cancellationToken);
    }

    private async Task LeaveAsync(bool isWanted)
    {
        await tasks.StopAsync();
        fixedReason = isWanted ? null : "it has ended with an error; see its log";
        fixedCondition = AgentCondition.Disconnected;
        using var bound = new CancellationTokenSource(Farewell, time);
        try
        {
            await KeepCountAsync(bound.Token);
            await board.PostAsync(bound.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException or StateException)
        {
            // The will says it.
        }
    }

    private AgentState StateNow()
    {
        // Before the work: what a reader of this revision finds is at least as new.
        var revision = tasks.Revision;
        IReadOnlyList<WorkReport> work = tasks.Reports;
        var (condition, reason) = ConditionOf(work);
        return new AgentState
        {
            Agent = core.Agent.Value,
            Incarnation = core.Incarnation,
            State = condition,
            Reason = reason,
            Epoch = memory.Known.Epoch,
            Revision = revision,
            Work = work,
            Config = core.Facts.Config,
            BytesToday = bytesTold,
            LastLoss = setup.Contact.LastLoss,
        };
    }

    private (AgentCondition, string?) ConditionOf(IReadOnlyList<WorkReport> work)
    {
        if (fixedCondition is { } condition)
        {
            return (condition, fixedReason);
        }

        if ((alarm ?? setup.Contact.Alert ?? core.Facts.Alert) is { } alert)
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
