using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Mqtt.Renewal;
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
/// <remarks>Control keeps its session at the broker and carries the last will; bulk starts clean, so that no broker hoards chunks for a sleeper. Both
/// come back by themselves; what is retained is repeated after every reconnect, and whenever somebody else's value is read in its place.</remarks>
public sealed class MqttSession : IContact, IAsyncDisposable
{
    private readonly MqttOptions options;
    private readonly TimeProvider time;
    private readonly RetainedOriginals book = new();
    private readonly RetainedPoster poster;
    private readonly ListeningChannels channels = new();
    private readonly OwnPresence presence;
    private readonly FormerRuns former;
    private readonly MessageRouter router;
    private readonly Lock gate = new();
    private readonly TaskGroup tasks;
    private readonly string aliveTopic;
    private readonly NameClaim name;
    private readonly StateWill? stateWill;
    private readonly RetainedRefresh refresh;
    private readonly CredentialsWatch watch;
    private readonly MqttTopicFeed feed;
    private readonly SessionObstacles obstacles;
    private readonly MqttLiveBoard live;
    private readonly NoticeSigner signer;
    private PeerNode? direct;
    private ulong messageCount;
    private int isDisposed;

    private MqttSession(MqttOptions options, AgentId agent, TimeProvider time, ILoggerFactory loggers)
    {
        this.options = options;
        this.time = time;
        var logger = loggers.CreateLogger<MqttSession>();
        Agent = agent;
        Loggers = loggers;
        Logger = logger;
        tasks = new TaskGroup(FailureLog.Of(logger, $"The broker session of {agent}"));
        Topics = new TopicScheme(options.Prefix);
        aliveTopic = Topics.Alive(agent);
        SessionId = Guid.NewGuid().ToString("N")[..12];
        var connects = Connects = new ClientOptionsBuilder(options, agent, time);
        name = new NameClaim(time);
        var runs = new RunSigns(options.Run);
        poster = new RetainedPoster(
            book, (topic, payload, token) => Control!.TryPublishAsync(topic, payload, retain: true, token), time, logger, tasks);
        refresh = new(book, (topic, payload, token) => Control!.TryPublishAsync(topic, payload, retain: true, token), time);
        presence = new OwnPresence(aliveTopic, SessionId, options, name, runs, book, poster, logger);

        // Brokers that bind client ids to users take the user's name and what follows an underscore.
        var controlId = options.Run is { } run ? $"{agent.Value}_{run}" : agent.Value;
        var bulkId = $"{controlId}_bulk";
        Short = new ShortConnections(options, connects, controlId, () => Control!.Version);
        Control = new MqttLink(
            controlId,
            options,
            name,
            (connection, version) => connects.Lasting(
                controlId, version, isFirst: connection == 1 && !KeepsRequests, aliveTopic, presence.SignOf(connection, AliveNote.Lost)),
            OnControlConnecting,
            presence.AnnounceAsync,
            OnControlConnected,
            Dispatch,
            time,
            logger);
        var stateTopic = Topics.Notice(BulletinTopic.OfFleet(agent, BulletinKind.State));
        Task PostStateAsync(CancellationToken token) =>
            book.Find(stateTopic) is { } state ? poster.PostAsync(stateTopic, state, token) : Task.CompletedTask;
        stateWill = options.PostsState ? new StateWill(agent, PostStateAsync, time, tasks) : null;
        Bulk = new MqttLink(
            bulkId,
            options,
            name,
            (_, version) => connects.Passing(bulkId, version, stateWill is { } will ? (stateTopic, will.Message) : null),
            static () => { },
            static _ => Task.CompletedTask,
            OnBulkConnected,
            Dispatch,
            time,
            logger,
            leads: false);

        // A node that was silent for a while posts the last wills long after the agent has left it.
        presence.FoundOwnWill = options.IsCluster && stateWill is not null ? stateWill.PostAgain : null;
        watch = new CredentialsWatch(connects.Credentials, options, RenewAsync, time, logger);
        signer = new NoticeSigner(connects.Credentials, time, logger);
        Board = new MqttBulletin(this, signer, time);
        feed = new MqttTopicFeed(Bulk);
        Bulk.OnRefusal(feed.Fail);
        obstacles = new(Control, Bulk, channels);
        Own = new MqttTopicFeed(Bulk, "notices");
        live = new MqttLiveBoard(this);
        former = new FormerRuns(Control, Topics, aliveTopic, book, options, time);
        router = new MessageRouter(agent, Topics, channels, presence, runs, former, Board, live, Own, feed);
    }

    /// <summary>The name of the agent.</summary>
    public AgentId Agent { get; }

    /// <summary>A random name for this run of the program.</summary>
    public string SessionId { get; }

    /// <summary>Messages of agents, controllers and operators.</summary>
    public IBulletin Bulletin => Board;

    /// <summary>Messages about live data.</summary>
    public ILiveBoard Live => live;

    /// <summary>Messages of others, such as sensors.</summary>
    public ITopicFeed Feed => feed;

    /// <summary>Publishes on a topic of others, as a sensor would. Completes when the broker has the message.</summary>
    /// <exception cref="ChannelException">The broker refuses it.</exception>
    public Task PublishAsync(string topic, ReadOnlyMemory<byte> payload, bool retain, CancellationToken cancellationToken) => Bulk.PublishAsync(topic, payload, retain, cancellationToken);

    /// <inheritdoc/>
    /// <summary>True while the broker is connected.</summary>
    public bool IsConnected => Control.IsConnected;

    /// <summary>True while messages of <see cref="Feed"/> can arrive.</summary>
    public bool IsListening => Bulk.IsConnected;

    /// <inheritdoc/>
    /// <summary>Time since the last message of the broker.</summary>
    public TimeSpan Silence => Control.Silence;

    /// <inheritdoc/>
    /// <summary>When and why the connection was last lost; null for never.</summary>
    public ConnectionLoss? LastLoss => Control.LastLoss is { } control && !(Bulk.LastLoss?.Time > control.Time) ? control : Bulk.LastLoss;

    /// <inheritdoc/>
    /// <summary>What a person must do, such as renaming one of two agents; null for nothing.</summary>
    public string? Alert => name.IsDisputed
        ? $"another client uses the name {Agent} at the broker: give each agent a name of its own, or stop one"
        : obstacles.Any;

    /// <inheritdoc/>
    public string? Obstacle => obstacles.OfWorkers;

    /// <summary>Bytes over the broker since the session began.</summary>
    public MqttTraffic Traffic => new(Control.Traffic.Sent + Bulk.Traffic.Sent, Control.Traffic.Received + Bulk.Traffic.Received);

    /// <summary>Bytes to and from other agents without the broker, since the session began.</summary>
    public MqttTraffic DirectTraffic => direct?.Traffic ?? default;

    /// <summary>FlameEdge's own topics as they are, for who looks after what stands there.</summary>
    internal MqttTopicFeed Own { get; }

    internal TopicScheme Topics { get; }

    internal MqttLink Control { get; }

    internal MqttLink Bulk { get; }

    internal MqttBulletin Board { get; }

    internal ShortConnections Short { get; }

    internal ClientOptionsBuilder Connects { get; }

    /// <summary>This agent among its peers; made when first asked for.</summary>
    internal PeerNode Direct
    {
        get
        {
            lock (gate)
            {
                return direct ??= new PeerNode(this);
            }
        }
    }

    /// <summary>The channels on which peers are met directly.</summary>
    internal IEnumerable<MqttChannel> DirectChannels => channels.All.Where(channel => channel.IsDirect);

    internal MqttOptions Options => options;

    internal TimeProvider Time => time;

    internal ILoggerFactory Loggers { get; }

    internal ILogger Logger { get; }

    // The broker keeps answers and commands for an agent of a fleet while it restarts.
    private bool KeepsRequests => options.PostsState && options.KeepsSession;

    /// <summary>Connects an agent.</summary>
    /// <param name="options">Which broker, and how patiently.</param>
    /// <param name="agent">Who.</param>
    /// <param name="time">The clock; the system's by default.</param>
    /// <param name="loggers">Where to log; nowhere by default.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="ArgumentException">The name cannot be part of a topic.</exception>
    /// <exception cref="ChannelException">The broker is not reached within <see cref="MqttOptions.StartTimeout"/>, or refuses the agent.</exception>
    public static async Task<MqttSession> ConnectAsync(
        MqttOptions options, AgentId agent, TimeProvider? time = null, ILoggerFactory? loggers = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.RequireUsable();
        if (string.IsNullOrEmpty(agent.Value) || agent.Value.AsSpan().ContainsAny("+#\0"))
        {
            throw new ArgumentException($"'{agent}' cannot be a name in topics; write 1 to 36 of a-z, 0-9 and dashes", nameof(agent));
        }

        await CallerThread.LeaveAsync();

        // Each session moves from node to node by itself.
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
            session.poster.Start();
            if (options.IsCluster)
            {
                session.tasks.Add(session.refresh.RunAsync);
            }

            session.watch.Start(session.tasks);
            await session.Control.SubscribeOrRetryAsync([session.aliveTopic], cancellationToken);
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
        if (Interlocked.Exchange(ref isDisposed, 1) != 0)
        {
            return;
        }

        await CallerThread.LeaveAsync();

        // Together: where the broker is gone, each waits for it as long as the next.
        await Task.WhenAll(channels.All.Select(channel => channel.DisposeAsync().AsTask()));
        if (direct is not null)
        {
            await direct.DisposeAsync();
        }

        await presence.SayGoodByeAsync(Control, time);
        await tasks.DisposeAsync();
        Board.Close();
        await Bulk.DisposeAsync();
        await Control.DisposeAsync();
        signer.Dispose();
    }

    /// <summary>Counts messages across all channels: they share their worker's incarnation.</summary>
    internal ulong NextMessageId() => Interlocked.Increment(ref messageCount);

    /// <summary>The newest run of a worker whose presence is still posted on any of its ends; 0 for none, or where the broker does not answer in time. One question for all of them.</summary>
    internal Task<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken) => former.NewestAsync(ends, cancellationToken);

    /// <summary>Channels that share the connections.</summary>
    internal int ListeningCount => channels.All.Length;

    /// <summary>The life signs that its channels subscribe to by name.</summary>
    internal NamedSigns NamedSigns { get; } = new();

    /// <summary>The connection that packets take.</summary>
    internal MqttLink LinkFor(bool isBulk) => isBulk ? Bulk : Control;

    /// <summary>A packet that did not come over the broker; its sender's agent is who the topic says.</summary>
    internal void TakeDirect(DataTopic topic, ReadOnlySequence<byte> packet)
    {
        foreach (var channel in DirectChannels)
        {
            channel.Take(topic, packet);
        }
    }

    internal void Listen(MqttChannel channel) => channels.Add(channel);

    internal void Unlisten(MqttChannel channel) => channels.Remove(channel);

    /// <summary>Posts a retained message and repeats it after every reconnect.</summary>
    internal Task RetainAsync(string topic, byte[] payload, CancellationToken cancellationToken) => poster.PostAsync(topic, payload, cancellationToken);

    /// <summary>Takes a retained message down.</summary>
    internal Task ClearAsync(string topic, CancellationToken cancellationToken)
    {
        book.Drop(topic);
        return Control.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, cancellationToken);
    }

    private void StartRenewal()
    {
        if (Connects.Credentials.Renewed is { } files)
        {
            var renewal = new CertificateRenewal(this, Connects.Credentials, signer, files);
            tasks.StartAndRestart(options.CredentialsCheck, time, renewal.RunAsync);
        }
    }

    /// <summary>One after the other: while one is away the other is heard.</summary>
    private async Task RenewAsync(CancellationToken cancellationToken)
    {
        await Control.RenewAsync(cancellationToken);
        await Bulk.RenewAsync(cancellationToken);
        await Board.SignAgainAsync(cancellationToken);
    }

    private void OnControlConnecting()
    {
        foreach (var channel in channels.All)
        {
            channel.Connecting();
        }
    }

    private void OnControlConnected()
    {
        refresh.Connected();
        OnConnected();
    }

    private void OnBulkConnected()
    {
        stateWill?.Connected();
        OnConnected();
    }

    private void OnConnected()
    {
        foreach (var channel in channels.All)
        {
            channel.Reconnected();
        }
    }

    private void TakeRequest(MqttApplicationMessage message)
    {
        if (Topics.Read(message.Topic) is LiveDataTopic data)
        {
            live.Take(data.Topic, message);
        }
    }

    private void Dispatch(MqttApplicationMessage message) => router.Take(message);
}
