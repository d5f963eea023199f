using System.Threading.Channels;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Sites;
using FlameEdge.Agent.Systemd;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Diagnostics;
using FlameEdge.Feeding;
using FlameEdge.Hosting;
using FlameEdge.Live;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Running;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Problems;
using FlameEdge.Running;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Trainers;
using FlameEdge.Waiting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>
/// Runs the agent as a service. It waits for its broker without a time limit, joins the fleet, and runs until it is stopped.
/// If the sensors have a broker of their own, the monitors do not wait for the fleet's.
/// </summary>
/// <param name="host">The program's roles and engines.</param>
/// <param name="local">The local configuration, without faults.</param>
/// <param name="held">The lock of the state folder, which <see cref="AgentFolder"/> has prepared.</param>
/// <param name="setLogLevel">Receives the configured level, which may change at any time; null if the host sets the level.</param>
/// <param name="notifier">Reports the service's health, for example to the service manager.</param>
internal sealed partial class AgentService(
    HostParts host,
    AgentConfiguration local,
    FolderLock held,
    ILoggerFactory loggers,
    Action<LogLevel>? setLogLevel,
    IServiceReporter notifier,
    TimeProvider time
) : BackgroundService
{
    private static readonly TimeSpan s_faultInterval = TimeSpan.FromSeconds(5);

    // No turn of the monitors takes this long, unless it hangs.
    private static readonly TimeSpan s_longestTurn = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_diskPause = TimeSpan.FromSeconds(30);
    private readonly ILogger _logger = loggers.CreateLogger<AgentService>();
    private readonly RecentLog _recent = new(time);
    private readonly Channel<AgentConfiguration> _locals = Channel.CreateBounded<AgentConfiguration>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private volatile TaskCompletionSource? _changed;
    private bool _isReady;

    /// <summary>The readings of the hosting program; null if it writes none. With them, the monitors do not wait for a broker.</summary>
    public ReadingFeed? Readings { get; init; }

    /// <summary>Returns the last messages of a search for sensors. A new dataset begins with them.</summary>
    public Func<IReadOnlyList<TopicMessage>>? Found { get; init; }

    /// <summary>Replaces the local configuration while the agent runs. Only keys that can also be set remotely take effect.</summary>
    public void Change(AgentConfiguration configuration) => _locals.Writer.TryWrite(configuration);

    /// <summary>Like <see cref="Change"/>, and completes when the change has taken effect. Only one call may run at a time.</summary>
    public Task ChangeAsync(AgentConfiguration configuration)
    {
        var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _changed = changed;
        Change(configuration);
        return changed.Task;
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => RunAsync(stoppingToken);

    /// <summary>Runs the agent until cancelled.</summary>
    public async Task RunAsync(CancellationToken stoppingToken)
    {
        var settings = local.Settings;
        var policy = settings.Policy is { } path ? AgentPolicy.Read(path) : new AgentPolicy();
        policy.RequireAuthority(settings.Broker.CaFile);
        var profile = ProfileFile.Read(settings.Profile);
        await using var disk = new AgentDisk(held, ReportProgress, time, _logger);
        var state = disk.State;
        var rules = new PolicyWatch(settings.Policy, policy, time, _logger);
        var config = new RemoteConfiguration(local, policy, rules) { Replaced = LogReplaced };
        var present = config.Present.Configuration.Settings;
        setLogLevel?.Invoke(present.LogLevel);

        // Starts before the broker is connected, because stored notifications do not need it.
        var log = loggers.CreateLogger<Notifier>();
        var clock = new RunClock(time);
        var receivers = settings.LinkedWebhooks();
        await using var webhooks = await Notifier.StartAsync(settings.Name, receivers, state, log, clock, CancellationToken.None);
        var loss = new LossNotice(settings.Name, () => disk.Loss, webhooks, state);
        await using var self = new SelfWatch(webhooks, log, clock) { Disk = disk.Check, Loss = loss };
        var parts = new AgentParts(host, policy, profile, Hardware.Measure(settings.State))
        {
            Disk = disk,
            Webhooks = () => WebhookReports.Of(webhooks, self.HeartbeatStatus),
            Log = _recent,
        };
        try
        {
            // Reports ready before connecting. The broker may be unreachable for days, and the service manager would abort such a long
            // start.
            ReportReady();
            var mqtt = parts.MqttOf(present);
            mqtt.RequestFolder = Path.Combine(held.Folder, "requests");
            mqtt.RenewalFolder = Path.Combine(settings.State, RenewedFiles.FolderName);
            var journal = new AgentJournal(state, clock);
            await using var brokers = new AgentBrokers(new(settings.Name), mqtt, held.Folder, notifier, loggers, time);
            var site = await brokers.OpenSiteAsync(settings, state, ReportTelemetry, stoppingToken);
            self.HasSensorBroker = site is { Feed: var sensors } ? () => sensors.IsConnected : null;
            self.Start(settings.Name, mqtt, settings.Heartbeat, new(settings.Name, journal, state, clock));
            var follower = new ClockFollower(clock, webhooks, journal, ReportTelemetry) { Own = self.Alarms };
            site ??= Readings is null ? null : brokers.OpenEarly(ReportTelemetry);
            await using var alarms = Readings?.Alarms.Open(settings.Name, journal);
            await using var datasets = new AgentDatasets(
                site ?? await brokers.OpenJoinedAsync(token => BeatAsync(follower, token), stoppingToken),
                state,
                settings.DataFolder,
                time,
                ReportTelemetry,
                disk.LastActive,
                sendsHistory: policy.History != false,
                webhooks,
                Found,
                journal,
                clock,
                host.Engines
            );
            follower.Monitors = datasets.Monitors;
            self.HasMonitors = () => config.Present.Configuration.Settings.Watched.Monitors.Count > 0;
            self.Session = () => brokers.Session;
            await datasets.ApplyAsync(present, parts.LimitsOf(present), stoppingToken);
            Readings?.Open(new(datasets.Program, local, ChangeAsync, stoppingToken));
            using var run = new AgentRun(parts, config, datasets);
            await TaskGroup.RunAsync(
                stoppingToken,
                token => ServeFleetAsync(run, brokers, policy, rules, state, () => stoppingToken.IsCancellationRequested, token),
                follower.RunAsync,
                token => config.FollowAsync(_locals.Reader, changed => ApplyLocalAsync(run, changed, token), token),
                token => datasets.RunAsync(run.UpdateFacts, token),
                token => ReportFaultsAsync(parts, run.UpdateFacts, token)
            );
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The agent was stopped while it waited for the broker.
        }
    }

    private async Task ServeFleetAsync(
        AgentRun run,
        AgentBrokers brokers,
        AgentPolicy policy,
        PolicyWatch rules,
        BufferedStateStore state,
        Func<bool> isStopWanted,
        CancellationToken cancellationToken
    )
    {
        var session = await brokers.JoinAsync(_ => BeatAsync(run.Datasets), cancellationToken);
        var budget = await ByteBudget.OpenAsync(state, time, () => session.Traffic.Bytes + session.DirectTraffic.Bytes, cancellationToken);
        FleetAgent? agent = null;
        var sources = new GateSources { StateFolder = local.Settings.State, Running = () => agent?.Running ?? [] };
        var gates = new AgentGates(policy, budget, sources, time);
        agent = run.Join(gates, facts =>
            SetupOf(facts, rules, session, state, run.Datasets, gates, budget, isStopWanted) with
            {
                Floor = new(policy.LeastRows),
            }
        );
        var watch = new ProgressWatch(
            notifier,
            () => TimeSpan.FromTicks(Math.Max(agent.SinceTurn.Ticks, run.Datasets.Stalled.Ticks)),
            () => session.IsConnected ? session.Silence : null,
            () => StatusOf(agent, session, run.Parts.Disk),
            time
        );
        await TaskGroup.RunAsync(
            cancellationToken,
            agent.RunAsync,
            token => run.Config.RunAsync(session.Bulletin, present => ApplyAsync(run, present, token), token),
            token => WatchAsync(agent, session, watch, token)
        );
    }

    // No loop runs yet, so the wait for the broker sends the heartbeat and follows the clock.
    private Task BeatAsync(ClockFollower follower, CancellationToken cancellationToken)
    {
        notifier.Alive();
        return follower.CheckAsync(cancellationToken);
    }

    // Only the monitors run, so the heartbeat depends on them.
    private Task BeatAsync(AgentDatasets datasets)
    {
        if (datasets.Stalled < s_longestTurn)
        {
            notifier.Alive();
        }

        return Task.CompletedTask;
    }

    private void ReportReady()
    {
        if (!Interlocked.Exchange(ref _isReady, true))
        {
            notifier.Ready();
        }
    }

    // The service manager would end a start that takes too long, so a slow disk makes the agent ready early.
    private void ReportProgress()
    {
        ReportReady();
        notifier.Alive();
    }

    private void ReportTelemetry(string line)
    {
        LogTelemetry(line);
        _recent.Add(line);
    }

    private async Task ReportFaultsAsync(AgentParts parts, Action changed, CancellationToken cancellationToken)
    {
        (string?, string?, string?) reported = default;
        IReadOnlyList<WebhookReport>? webhooks = null;
        while (true)
        {
            await Task.Delay(s_faultInterval, time, cancellationToken);
            var fault = (parts.Disk?.Fault, parts.Disk?.StartFault, parts.Disk?.Loss);
            var reports = parts.Webhooks();
            if (_recent.TryRenew() || fault != reported || !WebhookReports.AreSame(reports, webhooks))
            {
                reported = fault;
                webhooks = reports;
                changed();
            }
        }
    }

    private async Task WatchAsync(FleetAgent agent, MqttSession session, ProgressWatch watch, CancellationToken cancellationToken)
    {
        try
        {
            await agent.Ready.WaitAsync(cancellationToken);
            LogReady(local.Settings.Name, session.Options.Address, agent.Incarnation);
            await watch.RunAsync(cancellationToken);
        }
        finally
        {
            notifier.Stopping();
        }
    }

    private async Task ApplyLocalAsync(AgentRun run, TopicConfiguration present, CancellationToken cancellationToken)
    {
        await ApplyAsync(run, present, cancellationToken);
        _changed?.TrySetResult();
    }

    private async Task ApplyAsync(AgentRun run, TopicConfiguration present, CancellationToken cancellationToken)
    {
        var settings = present.Configuration.Settings;
        setLogLevel?.Invoke(settings.LogLevel);
        foreach (var refused in present.Report.Refused)
        {
            LogRefused(refused.Key, refused.Why);
        }

        if (present.Report.Removed is { } removed)
        {
            LogRemoved(string.Join(", ", removed));
        }

        run.UpdateLimits();
        run.UpdateFacts();
        await ApplyAsync(run.Datasets, settings, run.Parts.LimitsOf(settings), cancellationToken);
        run.UpdateFacts();
    }

    // Applying reads the stored rows first. It retries, because a full disk may have space later.
    private async Task ApplyAsync(AgentDatasets datasets, AgentSettings settings, AgentLimits limits, CancellationToken cancellationToken)
    {
        var retry = Retry.While<StateException>(static _ => true, s_diskPause, time, ReportAsync);
        await retry.ExecuteAsync(async token => await datasets.ApplyAsync(settings, limits, token), cancellationToken);

        Task ReportAsync(StateException error)
        {
            ReportTelemetry($"telemetry waits for its disk: {error.Message}");
            return Task.CompletedTask;
        }
    }

    private FleetAgentSetup SetupOf(
        AgentFacts facts,
        PolicyWatch rules,
        MqttSession session,
        BufferedStateStore state,
        AgentDatasets datasets,
        AgentGates gates,
        ByteBudget budget,
        Func<bool> isStopWanted
    )
    {
        var settings = local.Settings;
        var folders = JobFolders.In(settings.State, _logger);
        return new FleetAgentSetup
        {
            Facts = facts,
            Bulletin = session.Bulletin,
            Contact = session,
            OpenBackends = () => [new MqttChannelBackend(session), new MqttChannelBackend(session, isDirect: true)],
            State = new RetryingStateStore(state.Durable, time, _logger, notifier.Alive),
            StartState = new RetryingStateStore(state, time, _logger, notifier.Alive),
            Folders = folders,
            SizeOf = folders.SizeOf,
            Loops = new()
            {
                Commands = TrainerCommand.LoopsOf(settings.Trainers),
                StateFolder = settings.State,
                FolderOf = folders.OfTrainer,
            },
            Roles = host.Roles,
            Engines = host.Engines,
            LoadAsync = datasets.LoadAsync,
            Datasets = datasets.Datasets,
            DataFolder = settings.DataFolder,
            Gates = () => gates.Present,
            Bytes = budget,
            Senders = () => rules.Present,
            ResultsOf = ResultsOf,
            PersonalResultsOf = ResultsOf,
            Telemetry = datasets.TakeDue,
            Live = () => datasets.Live,
            Models = datasets.Models,
            Vitals = OperatingSystem.IsLinux() ? new LinuxVitals(time) : null,
            Time = time,
            Loggers = loggers,
            IsStopWanted = isStopWanted,
        };
    }

    private RunResults ResultsOf(JobPlan plan, WorkerPlan worker)
    {
        var folder = Path.Combine(local.Settings.State, "results", plan.Job.Name.Value);
        Directory.CreateDirectory(folder);
        return new RunResults(folder, plan, () => RuntimeText.Of(plan, [worker.Id], host.Engines), plots: null)
        {
            KeepsEarlierModel = true,
            PlaceOf = name => $"results/{plan.Job.Name}/{name}",
        };
    }

    private static string StatusOf(FleetAgent agent, MqttSession session, AgentDisk? disk)
    {
        var state = agent.State;
        string?[] parts =
        [
            session.IsConnected ? state.State.ToString().ToLowerInvariant() : "waiting for the broker",
            $"{state.Work.Count} workers",
            state.Reason,
            disk?.Fault,
            disk?.Loss,
        ];
        return string.Join("; ", parts.OfType<string>().Distinct(StringComparer.Ordinal));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Agent} has joined the fleet at {Broker} (start number {Incarnation}).")]
    private partial void LogReady(string agent, Uri broker, long incarnation);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{What}")]
    private partial void LogTelemetry(string what);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The key {Key} from the config topic is refused: {Why}.")]
    private partial void LogRefused(string key, string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The config topic has removed {Items}.")]
    private partial void LogRemoved(string items);

    [LoggerMessage(Level = LogLevel.Information, Message = "The config topic has another text. The previous one is in {File}.")]
    private partial void LogReplaced(string file);
}
