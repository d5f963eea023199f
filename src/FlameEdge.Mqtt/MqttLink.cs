using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt;

/// <summary>A connection that reconnects automatically and renews its subscriptions after every reconnect.</summary>
internal sealed partial class MqttLink : IAsyncDisposable
{
    // MQTT 3.1.1 cannot refuse a publish, so RabbitMQ disconnects instead. A broker that merely restarts does not interrupt the same
    // request this often.
    private const int HangUpsThatRefuse = 5;

    // Each topic with an oversized message is logged once, up to this number of topics.
    private const int MaxSkipped = 100;

    // A cluster that lacks a node also closes connections, but only after it has waited for that node.
    private static readonly TimeSpan s_waitForNode = TimeSpan.FromSeconds(2);

    // The pauses are long, because a refused message may have to wait for a quota.
    private static readonly TimeSpan s_messageAgain = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_messageAtMost = TimeSpan.FromMinutes(5);

    private readonly string _clientId;
    private readonly MqttOptions _options;
    private readonly Action _connecting;
    private readonly Func<MqttConnection, Task> _connectedFirst;
    private readonly Action _connected;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly CurrentConnection _current;
    private readonly Subscriptions _subscriptions;
    private readonly ConnectionKeeper _keeper;
    private readonly MqttTrafficCounter _traffic = new();
    private readonly Lock _gate = new();
    private readonly HashSet<string> _skipped = [];
    private readonly ConcurrentDictionary<string, bool> _leftovers = new(StringComparer.Ordinal);
    private readonly TaskGroup _tasks;
    private readonly PacketLimit _limit;
    private int _announcedBytes = int.MaxValue;
    private long _lastActivity;
    private int _hasLoggedRefusal;

    /// <param name="options">The broker and the connection settings.</param>
    /// <param name="name">Detects other clients with the agent's name.</param>
    /// <param name="configure">Makes the options of the n-th connection in a version of MQTT.</param>
    /// <param name="connecting">Called before a new connection subscribes and receives the retained messages again.</param>
    /// <param name="connectedFirst">Runs on a new connection before other callers may use it.</param>
    /// <param name="connected">Called when a new connection may be used.</param>
    /// <param name="received">Called with every message; must be quick.</param>
    /// <param name="leads">False for a link that follows another one from node to node of a cluster.</param>
    public MqttLink(
        string clientId,
        MqttOptions options,
        NameClaim name,
        Func<int, MqttProtocolVersion, ConnectAttempt> configure,
        Action connecting,
        Func<MqttConnection, Task> connectedFirst,
        Action connected,
        Action<MqttApplicationMessage> received,
        TimeProvider time,
        ILogger logger,
        bool leads = true
    )
    {
        _clientId = clientId;
        _options = options;
        _connecting = connecting;
        _connectedFirst = connectedFirst;
        _connected = connected;
        _time = time;
        _logger = logger;
        _current = new(time);
        _lastActivity = time.GetTimestamp();
        Speed = new LineSpeed(time);
        Reads = new(this, options.Profile.FewSubscriptions);
        _tasks = new TaskGroup(FailureLog.Of(logger, $"The broker connection {clientId}"));
        _subscriptions = new Subscriptions(clientId, _current, time, logger, _tasks);
        var refusedTopics = new RefusedTopics(time);
        _limit = new PacketLimit((refused, most) => LogSmallerParts(clientId, refused, most));
        var connector = new Connector(
            clientId,
            options,
            configure,
            number =>
                Newest = new MqttConnection(number, received, RecordActivity, _traffic, time, Skipped, refusedTopics, Speed)
                {
                    Receipts = NextReceipts?.Invoke(),
                    Limit = _limit,
                    Busy = () => Busy?.Invoke(),
                    SeesRetainFlag = SeesRetainFlag,
                },
            PrepareAsync,
            time,
            logger
        )
        {
            Leads = leads,
        };
        _keeper = new ConnectionKeeper(clientId, options, name, connector, _current, refusedTopics, time, logger, _tasks);
    }

    /// <summary>The last loss of a connection; null if none was lost.</summary>
    public ConnectionLoss? LastLoss => _keeper.LastLoss;

    /// <inheritdoc cref="ConnectionKeeper.Lost"/>
    public Action? Lost
    {
        get => _keeper.Lost;
        set => _keeper.Lost = value;
    }

    /// <inheritdoc cref="ConnectionKeeper.LastFailure"/>
    public string? LastFailure => _keeper.LastFailure;

    /// <summary>The broker's limit for a packet, as announced or as learned from a refusal.</summary>
    public int MaximumPacketBytes => Math.Min(_announcedBytes, _limit.Bytes);

    /// <inheritdoc cref="PacketLimit.RefusedBytes"/>
    public int RefusedPacketBytes => _limit.RefusedBytes;

    /// <summary>The version of MQTT that the last connection used.</summary>
    public MqttProtocolVersion Version { get; private set; } = MqttProtocolVersion.V500;

    /// <summary>True while there is a connection that may be used.</summary>
    public bool IsConnected => _current.Live is not null;

    /// <summary>The number of the present connection, from 1; 0 while there is none.</summary>
    public int ConnectionNumber => _current.Live?.Number ?? 0;

    /// <summary>The time since the link last connected or lost its connection.</summary>
    public TimeSpan Lasted => _time.GetElapsedTime(_current.ChangedAt);

    /// <summary>Time since any byte came from the broker, an answer to a ping included.</summary>
    public TimeSpan Quiet => _current.Last is { } connection ? _time.GetElapsedTime(connection.ReceivedAt) : TimeSpan.Zero;

    /// <summary>Bytes of messages so far, over all connections.</summary>
    public MqttTraffic Traffic => _traffic.Total;

    /// <summary>Measures how fast the broker acknowledges packets.</summary>
    public LineSpeed Speed { get; }

    /// <summary>Reads retained messages without keeping a subscription for each.</summary>
    public ReadsByName Reads { get; }

    /// <inheritdoc cref="ConnectionWatch.Busy"/>
    public Action? Busy { get; init; }

    /// <inheritdoc cref="MqttConnection.SeesRetainFlag"/>
    public bool SeesRetainFlag { get; init; }

    /// <summary>Makes the <see cref="MqttConnection.Receipts"/> of each connection; null to acknowledge each packet at once.</summary>
    public Func<PacketReceipts>? NextReceipts { get; set; }

    /// <summary>The last connection that was begun, even if it is not ready; null before the first.</summary>
    public MqttConnection? Newest { get; private set; }

    /// <inheritdoc cref="ConnectionWatch.SlowBytes"/>
    public long SlowBytes => _current.Live?.SlowBytes ?? 0;

    /// <inheritdoc cref="ConnectionWatch.PacketTime"/>
    public TimeSpan PacketTime => _current.Live?.PacketTime ?? TimeSpan.Zero;

    /// <summary>True while a large packet is partly received.</summary>
    public bool IsReceiving => _current.Live?.IsReceiving == true;

    /// <summary>Time since the broker last sent anything.</summary>
    public TimeSpan Silence => _time.GetElapsedTime(Interlocked.Read(ref _lastActivity));

    /// <summary>Connects for the first time and keeps connected from then on.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached within the start timeout, or refuses this client.</exception>
    public Task StartAsync(CancellationToken cancellationToken) => _keeper.StartAsync(cancellationToken);

    /// <summary>Completes when there is a connection that may be used.</summary>
    public async Task UntilConnectedAsync(CancellationToken cancellationToken) => await _current.WaitAsync(cancellationToken);

    /// <summary>Subscribes with every connection. Call it before the start. <see cref="RefusalOf"/> has the broker's refusals.</summary>
    public void Hold(IReadOnlyCollection<string> filters) => _subscriptions.Hold(filters);

    /// <summary>Subscribes now and after every reconnect; completes when the broker has confirmed.</summary>
    public async Task SubscribeAsync(IReadOnlyCollection<string> added, CancellationToken cancellationToken)
    {
        _subscriptions.Hold(added);
        await UntilDoneAsync(connection => connection.SubscribeAsync(added, cancellationToken), cancellationToken);
        _subscriptions.EndRetries(added);
    }

    /// <summary>Subscribes. In a program that stays connected, temporary refusals are retried in the background.</summary>
    public async Task SubscribeOrRetryAsync(IReadOnlyCollection<string> added, CancellationToken cancellationToken)
    {
        try
        {
            await SubscribeAsync(added, cancellationToken);
        }
        catch (ChannelException exception) when (exception.IsTemporary && !_options.IsVisit && _options.SessionExpiry > TimeSpan.Zero)
        {
            await UntilDoneAsync(connection => _subscriptions.SubscribeAsync(connection, added, cancellationToken), cancellationToken);
        }
    }

    /// <summary>
    /// The reason and remedy for a held filter that the broker has refused for at least the given time; null if there is none.
    /// </summary>
    public string? RefusalOf(TimeSpan lasting, Func<string, bool> matters) =>
        _subscriptions.FindRefused(lasting, matters) is { } refusal ? ErrorOf(refusal.ToException()).Message : null;

    /// <summary>Reports each held filter that the broker begins to refuse after a reconnect.</summary>
    public void OnRefusal(Action<string, ChannelException> report) =>
        _subscriptions.Refused = refusal => report(refusal.Filter, ErrorOf(refusal.ToException()));

    /// <inheritdoc cref="MqttConnection.Ping"/>
    public void Ping() => _current.Live?.Ping();

    /// <summary>
    /// Subscribes again to the given filters that are still held, so that the broker sends their retained messages again.
    /// </summary>
    public Task RenewAsync(IReadOnlyCollection<string> held, CancellationToken cancellationToken)
    {
        var still = _subscriptions.StillHeld(held);
        return UntilDoneAsync(connection => connection.SubscribeAsync(still, cancellationToken), cancellationToken);
    }

    /// <summary>Stops renewing subscriptions, but leaves them at the broker.</summary>
    public void Release(IReadOnlyCollection<string> held) => _subscriptions.Release(held);

    /// <summary>Replaces subscriptions that are not held, across reconnects. Both requests leave together, so nothing is missed.</summary>
    /// <exception cref="ChannelException">The broker closes the connection over a filter.</exception>
    public Task ReplaceAsync(IReadOnlyCollection<string> ended, IReadOnlyCollection<string> wanted, CancellationToken cancellationToken) =>
        UntilDoneAsync(
            connection =>
            {
                // RabbitMQ 3.10 ends only the subscriptions of the present connection.
                var renewed = connection is { IsOldVersion: true, Answer.IsSessionPresent: true } ? ended : [];
                var subscribing = connection.TrySubscribeAsync([.. renewed, .. wanted], cancellationToken);
                return Task.WhenAll(subscribing, connection.UnsubscribeAsync(ended, cancellationToken));
            },
            cancellationToken
        );

    /// <summary>Releases subscriptions. Filters that other callers still hold stay subscribed.</summary>
    public async Task UnsubscribeAsync(IReadOnlyCollection<string> removed, CancellationToken cancellationToken)
    {
        var unused = _subscriptions.Release(removed);

        // If the connection is lost now, a persistent session keeps the filters. That matters only if the broker allows few.
        foreach (var filter in _options.Profile.FewSubscriptions ? unused : [])
        {
            _leftovers[filter] = true;
        }

        if (_current.Live is { } connection)
        {
            try
            {
                await RemoveAsync(connection, unused, cancellationToken);
            }
            catch (Exception exception) when (ConnectionTrouble.Is(exception))
            {
                // The connection was lost meanwhile.
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
    }

    /// <summary>Publishes until the broker has the message, across reconnects and temporary refusals.</summary>
    public async Task PublishAsync(string topic, ReadOnlyMemory<byte> payload, bool retain, CancellationToken cancellationToken)
    {
        for (
            var pause = s_messageAgain;
            !await TryPublishAsync(topic, payload, retain, cancellationToken);
            pause = pause * 2 < s_messageAtMost ? pause * 2 : s_messageAtMost
        )
        {
            await Task.Delay(pause, _time, cancellationToken);
        }
    }

    /// <summary>Publishes across reconnects. Returns false if the broker refuses the message temporarily.</summary>
    public async Task<bool> TryPublishAsync(string topic, ReadOnlyMemory<byte> payload, bool retain, CancellationToken cancellationToken)
    {
        try
        {
            await UntilDoneAsync(connection => connection.PublishAsync(ToMessage(topic, new(payload), retain)), cancellationToken);
            return true;
        }
        catch (ChannelException exception) when (exception.IsTemporary)
        {
            return false;
        }
    }

    /// <summary>Waits for a connection and publishes once. The packet is not repeated if the connection is lost.</summary>
    public async Task PublishOnceAsync(string topic, System.Buffers.ReadOnlySequence<byte> payload, CancellationToken cancellationToken)
    {
        var connection = await _current.WaitAsync(cancellationToken);
        try
        {
            await connection.PublishAsync(ToMessage(topic, payload, retain: false)).WaitAsync(cancellationToken);
        }
        catch (MqttRefusedException exception)
        {
            // A caller that waits for an answer has its own timeout. A part that is too large is sent again in smaller ones.
            if (!exception.IsTooLarge || payload.Length <= MaximumPacketBytes)
            {
                LogFirstRefusal(exception);
            }
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await LetGoAsync(connection, exception);
        }
    }

    /// <summary>Publishes on the present connection only. Returns false if there is none, or if it is lost meanwhile.</summary>
    /// <exception cref="ChannelException">The broker refuses the message.</exception>
    public async Task<bool> TryPublishNowAsync(string topic, ReadOnlyMemory<byte> payload, bool retain, CancellationToken cancellationToken)
    {
        if (_current.Live is not { } connection)
        {
            return false;
        }

        try
        {
            await connection.PublishAsync(ToMessage(topic, new(payload), retain)).WaitAsync(cancellationToken);
            return true;
        }
        catch (MqttRefusedException exception)
        {
            throw ErrorOf(exception);
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await LetGoAsync(connection, exception);
            return false;
        }
    }

    /// <summary>Builds a message with QoS 1, which all parts of FlameEdge use.</summary>
    public static MqttApplicationMessage ToMessage(string topic, System.Buffers.ReadOnlySequence<byte> payload, bool retain) =>
        new()
        {
            Topic = topic,
            Payload = payload,
            Retain = retain,
            QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
        };

    /// <summary>Closes the connection cleanly and waits for the next one, which reads the credentials again.</summary>
    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        if (_current.Live is { } old)
        {
            // Block new uses of the old connection. Pending requests fail and are repeated on the next one.
            _current.Forget(old);
            await old.CloseAsync(_options.ConnectTimeout);
            await old.DisposeAsync();
        }

        await _current.WaitAsync(cancellationToken);
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private void RecordActivity() => Interlocked.Exchange(ref _lastActivity, _time.GetTimestamp());

    private async Task RemoveAsync(MqttConnection connection, IReadOnlyList<string> filters, CancellationToken cancellationToken)
    {
        await connection.UnsubscribeAsync(filters, cancellationToken);
        foreach (var filter in filters)
        {
            _leftovers.TryRemove(filter, out _);
        }
    }

    private async Task PrepareAsync(MqttConnection connection, CancellationToken cancellationToken)
    {
        Version = connection.IsOldVersion ? MqttProtocolVersion.V311 : MqttProtocolVersion.V500;
        _connecting();
        await RemoveAsync(connection, [.. _leftovers.Keys], cancellationToken);
        var renewed = await _subscriptions.RenewAsync(connection, cancellationToken);
        await _connectedFirst(connection).WaitAsync(cancellationToken);
        await _subscriptions.CompleteAsync(connection, renewed, cancellationToken);
        _announcedBytes = connection.MaximumPacketBytes;
        _connected();
    }

    private async Task UntilDoneAsync(Func<MqttConnection, Task> action, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _tasks.Stopping);
        for (int attempt = 1, hangUps = 0; ; attempt++)
        {
            var connection = await _current.WaitAsync(either.Token);
            var asked = _time.GetTimestamp();
            try
            {
                await action(connection).WaitAsync(either.Token);
                return;
            }
            catch (MqttRefusedException exception)
            {
                if (!exception.IsTemporary)
                {
                    LogFirstRefusal(exception);
                }

                throw ErrorOf(exception);
            }
            catch (Exception exception) when (either.IsCancellationRequested && ConnectionTrouble.Is(exception))
            {
                // The connection failed while the caller cancelled. Report only the cancellation.
                throw new OperationCanceledException(exception.Message, exception, either.Token);
            }
            catch (Exception exception) when (ConnectionTrouble.Is(exception))
            {
                var mayRefuse = connection.IsOldVersion && !(_options.IsCluster && _time.GetElapsedTime(asked) >= s_waitForNode);
                hangUps = mayRefuse ? hangUps + 1 : 0;
                if (hangUps == HangUpsThatRefuse)
                {
                    throw new ChannelException(
                        $"the broker at {_options.Host}:{_options.Port} closed the connection of client {_clientId} {hangUps} times in a "
                            + "row after the same request. With MQTT 3.1.1 some brokers refuse in this way: check its access rights",
                        exception
                    );
                }

                if (attempt == HangUpsThatRefuse && connection.IsOldVersion)
                {
                    LogSlowHangUps(_clientId, attempt);
                }

                await LetGoAsync(connection, exception);
            }
        }
    }

    private ChannelException ErrorOf(MqttRefusedException refusal) =>
        new($"the broker at {_options.Host}:{_options.Port} refuses client {_clientId} {refusal.Message}; {refusal.Remedy}", refusal)
        {
            IsTemporary = refusal.IsTemporary,
        };

    /// <summary>Logs only the first refusal, because an agent that has lost its rights keeps trying for days.</summary>
    private void LogFirstRefusal(MqttRefusedException exception)
    {
        if (Interlocked.Exchange(ref _hasLoggedRefusal, 1) == 0)
        {
            LogRefused(_clientId, exception.Message, $"{char.ToUpperInvariant(exception.Remedy[0])}{exception.Remedy[1..]}");
        }
    }

    /// <summary>Discards the connection after a failure. Callers wait for the next one.</summary>
    private async Task LetGoAsync(MqttConnection connection, Exception cause)
    {
        LogFailed(_clientId, cause.Message);
        _current.Forget(connection);
        await connection.GiveUpAsync(cause);
    }

    private void Skipped(string topic, int bytes)
    {
        FlameEdgeMeter.Drop("too large");
        bool isNew;
        lock (_gate)
        {
            isNew = _skipped.Count < MaxSkipped && _skipped.Add(topic);
        }

        if (isNew && bytes > WireAdapter.LargestPacketBytes)
        {
            LogSkipped(topic, bytes, WireAdapter.LargestPacketBytes);
        }
        else if (isNew)
        {
            LogNoMemory(topic, bytes);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The broker refuses client {Client} {Cause}. {Remedy}; further refusals are not logged."
    )]
    private partial void LogRefused(string client, string cause, string remedy);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The cluster has closed the connection of {Client} {Count} times during one request, which is tried again. "
            + "If all its nodes run, check the client's access rights."
    )]
    private partial void LogSlowHangUps(string client, int count);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker refuses a message of {Bytes} bytes from {Client} as too large. Models travel in parts below {Most} bytes."
    )]
    private partial void LogSmallerParts(string client, int bytes, int most);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The message on {Topic} has {Bytes:N0} bytes and is ignored: at most {Most:N0} are accepted."
    )]
    private partial void LogSkipped(string topic, int bytes, int most);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The message on {Topic} has {Bytes:N0} bytes and is ignored: no memory is left.")]
    private partial void LogNoMemory(string topic, int bytes);

    [LoggerMessage(Level = LogLevel.Debug, Message = "A request of {Client} has failed, so it connects again: {Cause}.")]
    private partial void LogFailed(string client, string cause);
}
