using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Sites;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>Connects an agent to the fleet's broker, and to its sensors' broker if they have one. It owns the connections.</summary>
/// <remarks>It retries forever. A broker may recover, and an unattended gateway would not be restarted by hand.</remarks>
/// <param name="mqtt">The options for the fleet's broker.</param>
/// <param name="folder">The agent's state folder.</param>
internal sealed partial class AgentBrokers(
    AgentId agent,
    MqttOptions mqtt,
    string folder,
    IServiceReporter reporter,
    ILoggerFactory loggers,
    TimeProvider time
) : IAsyncDisposable
{
    private const string SessionsFile = "sensor-sessions.json";

    // The interval must be well below the service manager's watchdog timeout.
    private static readonly TimeSpan s_beatInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_lastPosts = TimeSpan.FromSeconds(2);

    private readonly ILogger _logger = loggers.CreateLogger<AgentService>();
    private readonly TaskGroup _tasks = new(FailureLog.Of(loggers.CreateLogger<AgentService>(), "A connection of the monitors"));

    // Its waiters go on at once, so the monitors subscribe to answers before their first states are sent.
    private readonly TaskCompletionSource<MqttSession> _joined = new();
    private volatile MqttSession? _session;
    private SensorFeed? _sensors;
    private DistantBoard? _board;
    private SiteConnection? _site;
    private SiteBoard? _siteBoard;
    private Task _sending = Task.CompletedTask;
    private Task _sendingAtSite = Task.CompletedTask;

    /// <summary>The session at the fleet's broker; null before the first connection.</summary>
    public MqttSession? Session => _session;

    /// <summary>Begins to connect to the sensors' broker; null if they have none. The lines work at once, and posts never wait.</summary>
    /// <param name="log">Receives lines about refused messages.</param>
    public async Task<DatasetLines?> OpenSiteAsync(
        AgentSettings settings,
        IStateStore state,
        Action<string> log,
        CancellationToken cancellationToken
    )
    {
        log = new OnceEach(log).Report;
        var memory = new SiteMemory(state, log);
        var address = settings.SensorBroker?.Brokers.ToString();
        var former = await memory.ReadAsync(SiteMemory.Broker, cancellationToken);
        if (former.Length > 0 && former != address)
        {
            log($"old alarms may remain below {mqtt.Prefix}/live/{agent} at the sensors' former broker {former}; delete them there");
        }

        var next = settings.HasSiteAlarms || former == address ? address ?? string.Empty : string.Empty;
        if (next != former)
        {
            await memory.WriteAsync(SiteMemory.Broker, next, cancellationToken);
        }

        if (settings.SensorBroker?.Copy() is not { } options)
        {
            return null;
        }

        options.Prefix = mqtt.Prefix;
        var lines = OpenSensors(options, log);
        if (settings.HasSiteAlarms)
        {
            var site = OpenAlarms(options.Copy(), log);
            return lines with { Board = new MirroredBoard(lines.Board, site, memory, time, log), Site = site };
        }

        if (former == address)
        {
            _tasks.AddOnPool(token => CleanUpAsync(options.Copy(), memory, log, token));
        }

        return lines;
    }

    /// <summary>Returns lines to the fleet's broker that can be used before it is connected. Posts never wait.</summary>
    /// <param name="log">Receives lines about refused messages.</param>
    public DatasetLines OpenEarly(Action<string> log)
    {
        _board = new(_joined.Task, new(mqtt.Prefix), new OnceEach(log).Report);
        var feed = OpenFeed(mqtt);
        return new(agent, feed, _board, _board.PostEventAsync, _joined.Task, mqtt.IsCluster)
        {
            SensorFault = () => _session?.IsSettled == true ? feed.Fault : null,
        };
    }

    /// <summary>Connects to the fleet's broker, and returns lines to it.</summary>
    /// <param name="beat">Runs every few seconds between the attempts.</param>
    public async Task<DatasetLines> OpenJoinedAsync(Func<CancellationToken, Task> beat, CancellationToken cancellationToken)
    {
        var feed = OpenFeed(mqtt);
        return DatasetLines.Of(await JoinAsync(beat, cancellationToken), feed);
    }

    /// <summary>Returns the session at the fleet's broker. The first call connects.</summary>
    /// <param name="beat">Runs every few seconds between the attempts.</param>
    public async Task<MqttSession> JoinAsync(Func<CancellationToken, Task> beat, CancellationToken cancellationToken)
    {
        if (_session is null)
        {
            await RetryAsync(mqtt, ConnectAsync, ReportWaiting, beat, cancellationToken);
        }

        return await _joined.Task;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _board?.End();
        var last = Task.WhenAll(_session is { IsConnected: true } ? _sending : Task.CompletedTask, _sendingAtSite);
        await Deadline.TryAsync(
            s_lastPosts,
            time,
            token => Task.WhenAll(_siteBoard?.EndAsync(token) ?? Task.CompletedTask, last.WaitAsync(token)),
            CancellationToken.None
        );
        await _tasks.DisposeAsync();
        await (_site?.DisposeAsync() ?? default);
        await (_sensors?.DisposeAsync() ?? default);
        await (_session?.DisposeAsync() ?? default);
    }

    private DatasetLines OpenSensors(MqttOptions options, Action<string> log)
    {
        var sensors = OpenFeed(options);
        reporter.HasSensorBroker(() => sensors.IsConnected);
        _board = new(_joined.Task, new(mqtt.Prefix), log);
        return new(agent, sensors, _board, _board.PostEventAsync, _joined.Task, mqtt.IsCluster) { SensorFault = () => sensors.Fault };
    }

    private SensorFeed OpenFeed(MqttOptions options) =>
        _sensors = new(options, agent, time, loggers.CreateLogger<MqttSession>(), Path.Combine(folder, SessionsFile))
        {
            AlwaysConnects = options != mqtt,
            Start = async (connection, token) =>
            {
                // The session reports why the fleet's broker is missing.
                await (options == mqtt ? _joined.Task.WaitAsync(token) : Task.CompletedTask);
                await RetryAsync(options, connection.StartAsync, LogNoSensors, static _ => Task.CompletedTask, token);
            },
        };

    private SiteBoard OpenAlarms(MqttOptions options, Action<string> log)
    {
        var site = new SiteConnection(options, agent, isPresent: true, time, loggers.CreateLogger<MqttSession>());
        _site = site;
        _siteBoard = new(site, time, log);
        _sendingAtSite = _tasks.Start(_siteBoard.RunAsync);
        _tasks.AddOnPool(token => RetryAsync(options, site.StartAsync, LogNoSite, static _ => Task.CompletedTask, token));
        return _siteBoard;
    }

    private async Task CleanUpAsync(MqttOptions options, SiteMemory memory, Action<string> log, CancellationToken cancellationToken)
    {
        IReadOnlyList<string> cleared;
        await using (var site = new SiteConnection(options, agent, isPresent: false, time, loggers.CreateLogger<MqttSession>()))
        {
            await RetryAsync(options, site.StartAsync, LogNoSite, static _ => Task.CompletedTask, cancellationToken);
            cleared = await SiteCleanup.ClearAsync(site, log, cancellationToken);
        }

        await memory.WriteAsync(SiteMemory.Broker, string.Empty, cancellationToken);
        await SiteCleanup.RestoreAsync(await _joined.Task.WaitAsync(cancellationToken), cleared, cancellationToken);
    }

    private async Task ConnectAsync(CancellationToken cancellationToken)
    {
        var session = await MqttSession.ConnectAsync(mqtt, agent, time, loggers, cancellationToken);
        session.Sensors = _sensors is { AlwaysConnects: false } ? _sensors : null;
        _session = session;
        reporter.Connected(() => session.IsConnected);
        _joined.SetResult(session);
        _sending = _board is null ? Task.CompletedTask : _tasks.Start(_board.RunAsync);
    }

    private void ReportWaiting(string why)
    {
        LogWaiting(why);
        reporter.Status($"waiting for the broker: {why}");
    }

    private async Task RetryAsync(
        MqttOptions options,
        Func<CancellationToken, Task> connect,
        Action<string> report,
        Func<CancellationToken, Task> beat,
        CancellationToken cancellationToken
    )
    {
        var lastError = string.Empty;
        var pause = new ConnectPause();
        while (true)
        {
            try
            {
                await connect(cancellationToken);
                return;
            }
            catch (ChannelException exception)
            {
                if (exception.Message != lastError)
                {
                    lastError = exception.Message;
                    report(lastError);
                }

                var isRefused =
                    exception.InnerException is MqttRefusedException || ConnectFault.IsRefusal(exception.InnerException, options);
                var usual = pause.After(isRefused);
                var isShortened = !isRefused && options.IsReconnectSet && options.ReconnectAtMost < usual;
                for (var left = isShortened ? options.ReconnectAtMost : usual; left > TimeSpan.Zero; left -= s_beatInterval)
                {
                    await beat(cancellationToken);
                    await Task.Delay(left < s_beatInterval ? left : s_beatInterval, time, cancellationToken);
                }
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Why}; the agent keeps trying.")]
    private partial void LogWaiting(string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "No connection to the sensors' broker: {Why}; the agent keeps trying.")]
    private partial void LogNoSensors(string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "No connection for the alarms at the sensors' broker: {Why}; the agent keeps trying."
    )]
    private partial void LogNoSite(string why);
}
