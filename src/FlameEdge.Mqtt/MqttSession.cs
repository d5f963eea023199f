using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>The connection of an agent to its broker. All workers of the agent share it.</summary>
/// <remarks>
/// The control connection keeps its session at the broker and carries the last will. The bulk connection starts clean, so that the broker
/// stores no chunks for an offline agent. Both reconnect automatically. Retained messages are published again after every reconnect, and
/// whenever another client overwrites them.
/// </remarks>
internal sealed class MqttSession : IContact, IAsyncDisposable
{
    private readonly MqttOptions _options;
    private readonly TimeProvider _time;
    private readonly RetainedOriginals _originals = new();
    private readonly RetainedPoster _poster;
    private readonly ListeningChannels _channels = new();
    private readonly OwnPresence _presence;
    private readonly FormerRuns _former;
    private readonly MessageRouter _router;
    private readonly Lock _gate = new();
    private readonly TaskGroup _tasks;
    private readonly string _aliveTopic;
    private readonly NameClaim _name;
    private readonly StateWill? _stateWill;
    private readonly RetainedRefresh _refresh;
    private readonly RetainedDeletions _deletions;
    private readonly CredentialsWatch _watch;
    private readonly SessionObstacles _obstacles;
    private readonly MqttLiveBoard _live;
    private readonly NoticeSigner _signer;
    private readonly RetainedReview? _review;
    private PeerNode? _direct;
    private ulong _messageCount;
    private long _noteCount;
    private int _isDisposed;

    private MqttSession(MqttOptions options, AgentId agent, TimeProvider time, ILoggerFactory loggers)
    {
        _options = options;
        _time = time;
        var logger = loggers.CreateLogger<MqttSession>();
        Agent = agent;
        Loggers = loggers;
        Logger = logger;
        _tasks = new TaskGroup(FailureLog.Of(logger, $"The broker session of {agent}"));
        Topics = new TopicScheme(options.Prefix);
        _aliveTopic = Topics.Alive(agent);
        SessionId = Guid.NewGuid().ToString("N")[..12];

        // A tool or a standby returns with the same name and incarnation. Its peer drops messages below the numbers of its last run.
        _messageCount = (ulong)Math.Max(0, (time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks);
        var connects = Connects = new ClientOptionsBuilder(options, agent, time);
        _name = new NameClaim(time);
        var runs = new RunSigns(options.Run);
        _poster = new RetainedPoster(_originals, TryRetainAsync, time, logger, _tasks);
        _refresh = new(_originals, TryRetainAsync, time);
        _deletions = new(_originals, TryRetainAsync, time);
        _tasks.Add(_deletions.RunAsync);
        _presence = new OwnPresence(_aliveTopic, SessionId, options, _name, runs, _originals, _poster, logger);

        // Brokers that bind client ids to users accept the user's name, optionally followed by an underscore and a suffix.
        var controlId = options.Run is { } run ? $"{agent.Value}_{run}" : agent.Value;
        var bulkId = $"{controlId}_bulk";
        Short = new ShortConnections(options, connects, controlId, () => Control!.Version);
        Control = new MqttLink(
            controlId,
            options,
            _name,
            (connection, version) =>
                connects.Lasting(
                    controlId,
                    version,
                    isFirst: connection == 1 && !KeepsRequests,
                    _aliveTopic,
                    _presence.SignOf(connection, AliveNote.Lost)
                ),
            OnControlConnecting,
            _presence.AnnounceAsync,
            OnControlConnected,
            Dispatch,
            time,
            logger
        );
        var stateTopic = Topics.Notice(BulletinTopic.OfFleet(agent, BulletinKind.State));
        _stateWill = options.PostsState ? new StateWill(agent, token => _poster.PostAgainAsync(stateTopic, token), time, _tasks) : null;
        Bulk = new MqttLink(
            bulkId,
            options,
            _name,
            (_, version) => connects.Passing(bulkId, version, _stateWill is { } will ? (stateTopic, will.Message) : null),
            static () => { },
            static _ => Task.CompletedTask,
            OnBulkConnected,
            Dispatch,
            time,
            logger,
            leads: false
        )
        {
            Busy = () => Array.ForEach(_channels.All, static channel => channel.AnnounceBusy()),
        };

        // A cluster node that was unreachable may publish the last wills long after the agent has moved to another node.
        _presence.FoundOwnWill = options.IsCluster && _stateWill is not null ? _stateWill.PostAgain : null;
        _watch = new CredentialsWatch(connects.Credentials, options, RenewAsync, time, logger);
        _signer = new NoticeSigner(connects.Credentials, time, logger);
        Board = new MqttBulletin(this, _signer, time);
        _obstacles = new(Control, Bulk, _channels);
        Own = new MqttTopicFeed(Bulk, "notices");
        _live = new MqttLiveBoard(this, time);
        Control.Lost = _live.NoteLoss;
        _former = new FormerRuns(Control, Topics, _aliveTopic, _originals, options, time);
        _router = new MessageRouter(agent, Topics, _channels, _presence, runs, _former, Board, _live, Own.Routes);
        _review = options.IsVisit ? StartReview() : null;
    }

    /// <summary>The name of the agent.</summary>
    public AgentId Agent { get; }

    /// <summary>A random name for this run of the program.</summary>
    public string SessionId { get; }

    /// <summary>Messages of agents, controllers and operators.</summary>
    public IBulletin Bulletin => Board;

    /// <summary>Messages about live data.</summary>
    public ILiveBoard Live => _live;

    /// <summary>Publishes on a topic outside FlameEdge, as a sensor would. Completes when the broker has the message.</summary>
    /// <exception cref="ChannelException">The broker refuses the message.</exception>
    public Task PublishAsync(string topic, ReadOnlyMemory<byte> payload, bool retain, CancellationToken cancellationToken) =>
        Bulk.PublishAsync(topic, payload, retain, cancellationToken);

    /// <inheritdoc/>
    /// <summary>True while the broker is connected.</summary>
    public bool IsConnected => Control.IsConnected;

    /// <inheritdoc cref="SessionObstacles.IsSettled"/>
    public bool IsSettled => _obstacles.IsSettled;

    /// <summary>The agent's connections for the sensors at this broker; null for none.</summary>
    public SensorFeed? Sensors { get; set; }

    /// <inheritdoc/>
    /// <summary>Time since the last message of the broker.</summary>
    public TimeSpan Silence => Control.Silence;

    /// <inheritdoc/>
    /// <summary>When and why the connection was last lost; null for never.</summary>
    public ConnectionLoss? LastLoss => Control.LastLoss is { } control && !(Bulk.LastLoss?.Time > control.Time) ? control : Bulk.LastLoss;

    /// <summary>A problem that a person must solve, such as two agents with the same name; null if there is none.</summary>
    public string? Alert =>
        _name.IsDisputed
            ? $"another client uses the name {Agent} at the broker: give each agent a name of its own, or stop one"
            : _obstacles.Any ?? Sensors?.Refusal;

    public string? Obstacle => _obstacles.OfWorkers;

    /// <summary>Bytes over the broker since the session began.</summary>
    public MqttTraffic Traffic => MqttTraffic.Sum([Control.Traffic, Bulk.Traffic, Sensors?.Traffic ?? default]);

    /// <summary>Bytes to and from other agents without the broker, since the session began.</summary>
    public MqttTraffic DirectTraffic => _direct?.Traffic ?? default;

    /// <summary>The raw messages on FlameEdge's own topics, for code that maintains retained messages.</summary>
    internal MqttTopicFeed Own { get; }

    internal TopicScheme Topics { get; }

    /// <inheritdoc cref="MessageRouter.IsBridged"/>
    internal bool IsBridged => _router.IsBridged;

    /// <summary>The heartbeat of the present connection.</summary>
    internal AliveNote Sign => _presence.NoteOf(Control.ConnectionNumber, AliveNote.Online);

    internal MqttLink Control { get; }

    internal MqttLink Bulk { get; }

    internal MqttBulletin Board { get; }

    internal ShortConnections Short { get; }

    internal ClientOptionsBuilder Connects { get; }

    /// <summary>The node for direct connections to other agents. It is created on first use.</summary>
    internal PeerNode Direct
    {
        get
        {
            lock (_gate)
            {
                return _direct ??= new PeerNode(this);
            }
        }
    }

    /// <summary>The channels that connect directly to their peers.</summary>
    internal IEnumerable<MqttChannel> DirectChannels => _channels.All.Where(channel => channel.IsDirect);

    internal MqttOptions Options => _options;

    internal TimeProvider Time => _time;

    internal ILoggerFactory Loggers { get; }

    internal ILogger Logger { get; }

    // The broker keeps answers and commands for an agent of a fleet while it restarts.
    private bool KeepsRequests => _options.PostsState && _options.KeepsSession;

    /// <summary>Connects an agent.</summary>
    /// <param name="options">The broker, the login and the timeouts.</param>
    /// <param name="agent">The agent's name.</param>
    /// <param name="time">The clock; the system's by default.</param>
    /// <param name="loggers">The logger factory; by default nothing is logged.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="ArgumentException">The name cannot be part of a topic.</exception>
    /// <exception cref="ChannelException">
    /// The broker is not reached within <see cref="MqttOptions.StartTimeout"/>, or refuses the agent.
    /// </exception>
    public static async Task<MqttSession> ConnectAsync(
        MqttOptions options,
        AgentId agent,
        TimeProvider? time = null,
        ILoggerFactory? loggers = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        options.RequireUsable();
        if (string.IsNullOrEmpty(agent.Value) || agent.Value.AsSpan().ContainsAny("+#\0"))
        {
            throw new ArgumentException($"'{agent}' cannot be a name in topics; write 1 to 36 of a-z, 0-9 and dashes", nameof(agent));
        }

        await CallerThread.LeaveAsync();

        // Copy the options, because each session chooses its own node of the cluster.
        if (options.IsCluster)
        {
            options = options.Copy();
        }

        var session = new MqttSession(options, agent, time ?? TimeProvider.System, loggers ?? NullLoggerFactory.Instance);
        try
        {
            if (session.KeepsRequests && options.Versions.First(options.ProtocolWanted) == MqttProtocolVersion.V311)
            {
                await session.Short.EndFormerSessionAsync(session.TakeRequest, cancellationToken);
            }

            await session.Control.StartAsync(cancellationToken);
            await session.Bulk.StartAsync(cancellationToken);
            session._poster.Start();
            if (options.IsCluster)
            {
                session._tasks.Add(session._refresh.RunAsync);
            }

            session._watch.Start(session._tasks);
            await session.Control.SubscribeOrRetryAsync([session._aliveTopic], cancellationToken);
            session.StartRenewal();
            return session;
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    /// <summary>Leaves all channels and disconnects.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
        {
            return;
        }

        await CallerThread.LeaveAsync();

        // Dispose in parallel, because each channel waits for the full timeout if the broker is unreachable.
        await Task.WhenAll(_channels.All.Select(channel => channel.DisposeAsync().AsTask()));
        if (_direct is not null)
        {
            await _direct.DisposeAsync();
        }

        await _presence.PublishLeaveAsync(Control, _time);
        await _tasks.DisposeAsync();
        Board.Close();
        await Bulk.DisposeAsync();
        await Control.DisposeAsync();
        _signer.Dispose();
    }

    /// <summary>Completes at a tool's next reconnect. It never completes for an agent or a controller.</summary>
    internal Task UntilReconnectedAsync(CancellationToken cancellationToken) =>
        _review?.UntilReconnectedAsync(cancellationToken) ?? Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);

    /// <summary>Returns the next message id. All channels use one counter, because they share their worker's incarnation.</summary>
    internal ulong NextMessageId() => Interlocked.Increment(ref _messageCount);

    /// <summary>Returns the number of the next presence note. All channels use one counter, because a worker may open its end again.</summary>
    internal long NextNoteNumber() => Interlocked.Increment(ref _noteCount);

    /// <summary>Starts work that may outlast its channel. It ends with the session at the latest.</summary>
    internal Task Finish(Func<CancellationToken, Task> work) => _tasks.Start(work);

    /// <summary>
    /// Returns the newest incarnation in a worker's retained records, read for all its channels at once. Returns 0 if there is none,
    /// or on timeout.
    /// </summary>
    internal Task<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken) =>
        _former.NewestAsync(ends, cancellationToken);

    /// <summary>The number of channels that share the connections.</summary>
    internal int ListeningCount => _channels.All.Length;

    /// <summary>The heartbeats that the session's channels subscribe to by name.</summary>
    internal NamedSigns NamedSigns { get; } = new();

    /// <summary>Returns the connection for bulk packets or for control packets.</summary>
    internal MqttLink LinkFor(bool isBulk) => isBulk ? Bulk : Control;

    /// <summary>Handles a packet from a direct connection. The topic names the sender's agent.</summary>
    internal void TakeDirect(DataTopic topic, ReadOnlySequence<byte> packet)
    {
        foreach (var channel in DirectChannels)
        {
            channel.Take(topic, packet);
        }
    }

    /// <summary>Handles a packet from one of this agent's own workers.</summary>
    internal void TakePacket(DataTopic topic, ReadOnlySequence<byte> message) => _router.TakePacket(topic, message);

    /// <summary>Handles the presence of one of this agent's own workers.</summary>
    internal void TakePresence(HereTopic topic, HereMessage message) => _router.TakePresence(topic, message);

    /// <summary>Handles a last will that the controller has forwarded.</summary>
    internal void TakeWill(AgentId agent, AliveNote will) => _router.TakeSign(agent, will);

    internal void Listen(MqttChannel channel) => _channels.Add(channel);

    internal void Unlisten(MqttChannel channel) => _channels.Remove(channel);

    /// <summary>Posts a retained message and repeats it after every reconnect.</summary>
    internal Task RetainAsync(string topic, byte[] payload, CancellationToken cancellationToken) =>
        _poster.PostAsync(topic, payload, cancellationToken);

    /// <inheritdoc cref="RetainedPoster.PostAgainAsync"/>
    internal Task PostAgainAsync(string topic, CancellationToken cancellationToken) => _poster.PostAgainAsync(topic, cancellationToken);

    /// <inheritdoc cref="RetainedPoster.RepeatSoon"/>
    internal void RepeatSoon(string topic) => _poster.RepeatSoon(topic);

    /// <summary>Deletes a retained message. The deletion of an own message is repeated after a reconnect.</summary>
    internal Task ClearAsync(string topic, CancellationToken cancellationToken)
    {
        _originals.Drop(topic);
        if (IsOwn(topic))
        {
            _deletions.Add(topic);
        }

        return Control.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, cancellationToken);
    }

    // Another program may have written any other topic since the deletion. Runs that are started by hand can share their names.
    private bool IsOwn(string topic) =>
        _options is { Run: null, IsVisit: false }
        && Topics.Read(topic) switch
        {
            LiveDataTopic live => live.Topic.Agent == Agent,
            HereTopic here => here.Agent == Agent,
            NoticeTopic notice => notice.Topic.Job is not null && notice.Topic.Agent == Agent,
            _ => TopicScheme.ReadDiscovery(topic)?.Agent == Agent,
        };

    private Task<bool> TryRetainAsync(string topic, byte[] payload, CancellationToken cancellationToken) =>
        Control.TryPublishAsync(topic, payload, retain: true, cancellationToken);

    private RetainedReview StartReview()
    {
        _router.Facts = new(Agent, SessionId, _router.Show);
        var review = new RetainedReview(_router.Facts, Control.Reads.ReadAsync, token => Control.RenewAsync([_aliveTopic], token), _time)
        {
            MayJudge = !_options.IsCluster,
            IsConnected = () => IsConnected,
        };
        _tasks.Add(review.RunAsync);
        var silence = new SilenceCheck(
            _router.Facts,
            Topics,
            (filters, received, wait, token) => Short.ListenAsync("check", filters, received, wait, token),
            Board.Read,
            _time
        );
        _tasks.Add(silence.RunAsync);
        return review;
    }

    private void StartRenewal()
    {
        if (Connects.Credentials.Renewed is { } files)
        {
            var renewal = new CertificateRenewal(this, Connects.Credentials, _signer, files);
            _tasks.StartAndRestart(_options.CredentialsCheck, _time, renewal.RunAsync);
        }
    }

    /// <summary>Renews the connections one after the other, so that one always stays connected.</summary>
    private async Task RenewAsync(CancellationToken cancellationToken)
    {
        await Control.RenewAsync(cancellationToken);
        await Bulk.RenewAsync(cancellationToken);
        await Board.SignAgainAsync(cancellationToken);
    }

    private void OnControlConnecting()
    {
        _live.NoteCut();

        // A broker ends a silent connection after one and a half times the keep-alive. A cluster's node may die with the last wills.
        _review?.Connecting();
        _router.Facts?.Begin(Control.Newest?.Number ?? 0, wasAwayLong: !_options.IsCluster && Control.Lasted >= 2 * _options.KeepAlive);
        foreach (var channel in _channels.All)
        {
            channel.Connecting();
        }
    }

    private void OnControlConnected()
    {
        _live.NoteConnection();
        _review?.Connected();
        _refresh.Connected();
        _deletions.Connected();
        Array.ForEach(_channels.All, static channel => channel.AskPeers());
        OnConnected();
    }

    private void OnBulkConnected()
    {
        _stateWill?.Connected();
        OnConnected();
    }

    private void OnConnected()
    {
        foreach (var channel in _channels.All)
        {
            channel.Reconnected();
        }
    }

    private void TakeRequest(MqttApplicationMessage message)
    {
        if (Topics.Read(message.Topic) is LiveDataTopic data)
        {
            _live.Take(data.Topic, message);
        }
    }

    private void Dispatch(MqttApplicationMessage message) => _router.Take(message);
}
