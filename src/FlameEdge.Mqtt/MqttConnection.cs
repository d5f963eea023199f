using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt;

/// <summary>A single connection of a link. Its client connects once and is not reused after a loss.</summary>
internal sealed class MqttConnection : IAsyncDisposable
{
    // mosquitto and AWS count filters per SUBSCRIBE. Every broker accepts eight.
    private const int FiltersPerSubscribe = 8;

    // The limit of pending publishes; a higher one gains nothing. A broker may announce a lower limit, and ends the connection if that is
    // exceeded.
    private const int MaximumUnderWay = 32;

    // Time for an answer that was read before the connection ended to reach its caller.
    private static readonly TimeSpan s_lastAnswerWait = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan s_overRefusal = TimeSpan.FromSeconds(2);

    private readonly IMqttClient _client;
    private readonly WireAdapterFactory _wire;
    private readonly ConnectionWatch _watch;
    private readonly CancellationTokenSource _lost = new();
    private readonly MqttTrafficCounter _traffic;
    private readonly TimeProvider _time;
    private readonly RefusedTopics _refused;
    private readonly LineSpeed _speed;
    private readonly TaskGroup _tasks;
    private readonly AsyncLock _nextToSend = new();
    private SemaphoreSlim _underWay = new(1);
    private int _window = 1;
    private MqttQualityOfServiceLevel _subscribedQos = MqttQualityOfServiceLevel.AtLeastOnce;
    private Task _asking = Task.CompletedTask;
    private ConnectionEnd? _end;
    private long? _refusedAt;
    private long _largestSent;

    /// <param name="number">The number of this connection within its link, from 1.</param>
    /// <param name="received">Called with every message on the reading thread. It must be quick, and copy what it keeps.</param>
    /// <param name="onActivity">Called whenever the broker sends anything.</param>
    /// <param name="traffic">Counts the messages of all the link's connections.</param>
    /// <param name="time">The clock; the system's by default.</param>
    /// <param name="skipped">Called with topic and bytes of a message that is too large to accept.</param>
    /// <param name="refused">The topics that the broker refused on earlier connections.</param>
    /// <param name="speed">Measures the link's speed.</param>
    public MqttConnection(
        int number,
        Action<MqttApplicationMessage> received,
        Action onActivity,
        MqttTrafficCounter traffic,
        TimeProvider? time = null,
        Action<string, int>? skipped = null,
        RefusedTopics? refused = null,
        LineSpeed? speed = null
    )
    {
        Number = number;
        _traffic = traffic;
        _time = time ?? TimeProvider.System;
        _refused = refused ?? new RefusedTopics(_time);
        _speed = speed ?? new LineSpeed(_time);
        _tasks = new TaskGroup(OnWatchFailed, Lost);
        Opened = _time.GetTimestamp();
        _watch = new ConnectionWatch(onActivity, _time);
        _wire = new WireAdapterFactory(
            message =>
            {
                traffic.CountReceived(message);
                received(message);
            },
            skipped ?? (static (_, _) => { }),
            _watch
        );
        _client = new MqttClientFactory().CreateMqttClient(_wire);
        _client.DisconnectedAsync += OnDisconnectedAsync;
    }

    /// <summary>Records the packet sizes that the broker refuses.</summary>
    public PacketLimit? Limit { get; init; }

    /// <summary>True to get each message with its sender's retain flag, also one that is sent now. It needs MQTT 5.</summary>
    public bool SeesRetainFlag { get; init; }

    /// <inheritdoc cref="WireAdapter.Receipts"/>
    public PacketReceipts? Receipts
    {
        get => _wire.Receipts;
        init => _wire.Receipts = value;
    }

    /// <summary>The number of this connection within its link, from 1.</summary>
    public int Number { get; }

    /// <summary>Cancelled when the connection is lost.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>True while a large packet is partly received.</summary>
    public bool IsReceiving => _watch.IsReceiving;

    /// <inheritdoc cref="ConnectionWatch.PacketTime"/>
    public TimeSpan PacketTime => _watch.PacketTime;

    /// <inheritdoc cref="ConnectionWatch.SlowBytes"/>
    public long SlowBytes => _watch.SlowBytes;

    /// <inheritdoc cref="ConnectionWatch.Busy"/>
    public Action? Busy
    {
        init => _watch.Busy = value;
        get => _watch.Busy;
    }

    /// <inheritdoc cref="ConnectionWatch.ReceivedAt"/>
    public long ReceivedAt => _watch.ReceivedAt;

    /// <summary>The timestamp at which the connection was created.</summary>
    public long Opened { get; }

    /// <summary>The reason why the connection was lost.</summary>
    public ConnectionEnd End => _end ?? new(LossKind.Line, "a request failed");

    /// <summary>
    /// True if the broker ended the connection after refusing a message, as mosquitto 2.0.11 does. It then accepts a new connection at
    /// once.
    /// </summary>
    public bool HasEndedOverRefusal => _refusedAt is { } at && _end?.Kind == LossKind.Broker && _time.GetElapsedTime(at) < s_overRefusal;

    /// <summary>True if the connection uses MQTT 3.1.1, in which the broker gives no reasons.</summary>
    public bool IsOldVersion { get; private set; }

    /// <summary>The broker's answer to CONNECT; null until it arrives.</summary>
    public MqttClientConnectResult? Answer { get; private set; }

    /// <summary>True if this client closed the connection.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The broker's limit for a packet; <see cref="int.MaxValue"/> if it announces none.</summary>
    public int MaximumPacketBytes { get; private set; } = int.MaxValue;

    // A lasting session may have filters that its client has forgotten. An identifier holds for a whole request.
    private bool IsTagging => Receipts is not null && !IsOldVersion && Answer?.SubscriptionIdentifiersAvailable == true;

    /// <summary>Connects.</summary>
    /// <exception cref="MqttRefusedException">The broker refused the connection.</exception>
    /// <exception cref="CredentialsException">One side does not trust the other's certificate.</exception>
    public async Task ConnectAsync(ConnectAttempt attempt, MqttOptions options, CancellationToken cancellationToken)
    {
        IsOldVersion = attempt.Version != MqttProtocolVersion.V500;
        _watch.KeepAlive = options.KeepAlive;
        _watch.IsPreparing = true;
        _wire.OpenTimeout = attempt.OpenTimeout;

        // A cluster replicates each subscription with QoS 1, and cannot make one while a node is away.
        _subscribedQos = options.IsCluster ? MqttQualityOfServiceLevel.AtMostOnce : MqttQualityOfServiceLevel.AtLeastOnce;
        MqttClientConnectResult answer;
        try
        {
            answer = await _client.ConnectAsync(attempt.Options, cancellationToken);
        }
        catch (Exception exception) when (ConnectFault.OfTrust(exception, attempt, options) is { } mistrust)
        {
            throw new CredentialsException(mistrust.Message, exception) { IsCertain = mistrust.IsCertain, IsOfHandshake = true };
        }

        if (answer.ResultCode != MqttClientConnectResultCode.Success)
        {
            // Brokers of 3.1.1 answer a newer client with their own code, 1.
            var isOfVersion = answer.ResultCode is MqttClientConnectResultCode.UnsupportedProtocolVersion or (MqttClientConnectResultCode)1;
            throw new MqttRefusedException(
                isOfVersion
                    ? $"it does not take MQTT {(attempt.Version == MqttProtocolVersion.V500 ? "5" : "3.1.1")}"
                    : answer.ResultCode.ToString()
            )
            {
                IsOfVersion = isOfVersion,
                LacksRetain = answer.ResultCode == MqttClientConnectResultCode.RetainNotSupported,
                IsTemporary = IsTemporary(answer.ResultCode),
            };
        }

        Answer = answer;
        if (!answer.IsSessionPresent)
        {
            Receipts?.EndBacklog();
        }

        // The library reports 0 if the broker announces no limit, as always in MQTT 3.1.1. The profile may have one.
        var profile = options.Profile;
        MaximumPacketBytes = Math.Min(
            answer.MaximumPacketSize is > 0 and < int.MaxValue and var bytes ? (int)bytes : int.MaxValue,
            profile.MaximumPacketBytes ?? int.MaxValue
        );
        _window = Math.Min(
            answer.ReceiveMaximum is > 0 and < MaximumUnderWay and var count ? count : MaximumUnderWay,
            profile.Window ?? MaximumUnderWay
        );
        _underWay = new SemaphoreSlim(_window);

        // Accept a shorter keep-alive from the broker. A longer one would only delay noticing a lost connection.
        if (
            answer.ServerKeepAlive > 0
            && TimeSpan.FromSeconds(answer.ServerKeepAlive) is var wanted
            && (wanted < _watch.KeepAlive || _watch.KeepAlive == TimeSpan.Zero)
        )
        {
            _watch.KeepAlive = wanted;
        }

        _tasks.Add(WatchAsync);
    }

    /// <summary>Ends <see cref="ConnectionWatch.IsPreparing"/>.</summary>
    public void EndPreparing() => _watch.IsPreparing = false;

    /// <summary>Subscribes to filters. The broker sends retained messages again, even if a filter was already subscribed.</summary>
    /// <exception cref="MqttRefusedException">The broker refuses one of the filters.</exception>
    public async Task SubscribeAsync(IEnumerable<string> filters, CancellationToken cancellationToken)
    {
        if ((await TrySubscribeAsync(filters, cancellationToken)).MinBy(static refusal => refusal.IsTemporary) is { } gravest)
        {
            throw gravest.ToException();
        }
    }

    /// <summary>Subscribes to filters, and returns those that the broker refuses, with its reasons.</summary>
    public async Task<IReadOnlyList<RefusedFilter>> TrySubscribeAsync(IEnumerable<string> filters, CancellationToken cancellationToken)
    {
        // Several requests are under way at once, because each would otherwise cost a round trip.
        List<RefusedFilter> refused = [];
        foreach (var requests in filters.Chunk(IsTagging ? 1 : FiltersPerSubscribe).Chunk(_window))
        {
            var answers = await Task.WhenAll(requests.Select(batch => RequestAsync(batch, cancellationToken)));
            refused.AddRange(
                answers
                    .SelectMany(static answer => answer.Items)
                    .Where(item => item.ResultCode > MqttClientSubscribeResultCode.GrantedQoS2)
                    .Select(item => new RefusedFilter(item.TopicFilter.Topic, item.ResultCode))
            );
        }

        return refused;
    }

    /// <summary>Subscribes with a quality of service, and returns the one that the broker grants.</summary>
    public async Task<MqttClientSubscribeResultCode> GrantedAsync(
        string filter,
        MqttQualityOfServiceLevel wanted,
        CancellationToken cancellationToken
    )
    {
        var answer = await AnswerAsync(
            _client.SubscribeAsync(new MqttClientSubscribeOptionsBuilder().WithTopicFilter(filter, wanted).Build(), cancellationToken),
            cancellationToken
        );
        return answer.Items.Single().ResultCode;
    }

    public async Task UnsubscribeAsync(IEnumerable<string> filters, CancellationToken cancellationToken)
    {
        foreach (var batch in filters.Chunk(FiltersPerSubscribe))
        {
            var unsubscribe = new MqttClientUnsubscribeOptionsBuilder();
            foreach (var filter in batch)
            {
                unsubscribe.WithTopicFilter(filter);
            }

            await AnswerAsync(_client.UnsubscribeAsync(unsubscribe.Build(), cancellationToken), cancellationToken);
        }
    }

    /// <summary>
    /// Publishes with QoS 1 and waits for the broker's acknowledgement. That does not mean that any subscriber has the packet.
    /// Packets are sent in the order of the calls.
    /// </summary>
    /// <exception cref="MqttRefusedException">The broker refuses it, or has lately refused another on the same topic.</exception>
    public async Task PublishAsync(MqttApplicationMessage message)
    {
        if (_refused.Find(message.Topic) is { } known)
        {
            throw new MqttRefusedException(known) { IsKnown = true };
        }

        Task<MqttClientPublishResult> sent;

        // Without the lock, publishes that get their places at the same time overtake each other.
        using (await _nextToSend.EnterAsync(Lost))
        {
            await _underWay.WaitAsync(Lost);
            _speed.Sends();
            sent = SendAsync(message);
        }

        long acknowledged = 0;
        try
        {
            var answer = await sent;
            acknowledged = message.Payload.Length;
            if (answer.ReasonCode is not (MqttClientPublishReasonCode.Success or MqttClientPublishReasonCode.NoMatchingSubscribers))
            {
                throw (int)answer.ReasonCode == (int)MqttClientDisconnectReason.PacketTooLarge
                    ? TooLarge(message)
                    : Refused(message.Topic, answer.ReasonCode);
            }
        }
        finally
        {
            _speed.Done(acknowledged);
            _underWay.Release();
        }
    }

    /// <summary>Sends a ping without waiting, because on a stalled line the ping is queued behind other packets.</summary>
    public void Ping()
    {
        if (_asking.IsCompleted)
        {
            _asking = _tasks.Start(AskAsync);
        }
    }

    /// <summary>Sends the acknowledgements that are due, without waiting. A failure ends the connection.</summary>
    public void Acknowledge()
    {
        if (Receipts?.Oldest is { IsDue: true })
        {
            _tasks.Add(_wire.AcknowledgeAsync);
        }
    }

    /// <summary>Disconnects cleanly, so that the broker does not publish the last will.</summary>
    public async Task CloseAsync(TimeSpan bound)
    {
        IsClosed = true;
        using var timeout = new CancellationTokenSource(bound);
        try
        {
            await _client.DisconnectAsync(new MqttClientDisconnectOptions(), timeout.Token);
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            // The connection is closed in either case.
        }
    }

    /// <summary>Records the cause of a failure and disposes the connection.</summary>
    public async ValueTask GiveUpAsync(Exception cause)
    {
        Interlocked.CompareExchange(ref _end, ConnectionEnd.Of(cause), null);
        await DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            _client.Dispose();
        }
        catch (ObjectDisposedException)
        {
            // The library's cleanup is not thread-safe, and a failed request may run it at the same time as the reconnect loop.
        }

        await _lost.CancelAsync();
        await _tasks.DisposeAsync();
    }

    // These codes mark temporary refusals. Code 3 is "server unavailable" in MQTT 3.1.1.
    private static bool IsTemporary(MqttClientConnectResultCode code) =>
        code
            is MqttClientConnectResultCode.ServerUnavailable
                or MqttClientConnectResultCode.ServerBusy
                or MqttClientConnectResultCode.QuotaExceeded
                or MqttClientConnectResultCode.ConnectionRateExceeded
                or (MqttClientConnectResultCode)3;

    private async Task<MqttClientSubscribeResult> RequestAsync(string[] filters, CancellationToken cancellationToken)
    {
        var subscribe = new MqttClientSubscribeOptionsBuilder();
        foreach (var filter in filters)
        {
            subscribe.WithTopicFilter(filter, _subscribedQos, retainAsPublished: SeesRetainFlag && !IsOldVersion);
        }

        if (IsTagging)
        {
            subscribe.WithSubscriptionIdentifier(FilterTags.Of(filters[0]));
        }

        return await AnswerAsync(_client.SubscribeAsync(subscribe.Build(), cancellationToken), cancellationToken);
    }

    private async Task<MqttClientPublishResult> SendAsync(MqttApplicationMessage message)
    {
        _traffic.CountSent(message);
        NoteSize(message.Payload.Length);

        // The publish cannot be cancelled, because a partly written packet would corrupt the stream.
        return await AnswerAsync(_client.PublishAsync(message, CancellationToken.None), CancellationToken.None);
    }

    private MqttRefusedException Refused(string topic, MqttClientPublishReasonCode code)
    {
        // Some brokers answer with codes that the standard defines only for DISCONNECT.
        var refusal = $"a packet on {topic} ({(Enum.IsDefined(code) ? code.ToString() : ((MqttClientDisconnectReason)code).ToString())})";
        _refusedAt = _time.GetTimestamp();
        if (code is not (MqttClientPublishReasonCode.NotAuthorized or MqttClientPublishReasonCode.TopicNameInvalid))
        {
            return new(refusal) { IsTemporary = true };
        }

        _refused.Add(topic, refusal);
        return new(refusal);
    }

    private MqttRefusedException TooLarge(MqttApplicationMessage message)
    {
        _refusedAt = _time.GetTimestamp();
        Limit?.Refuse(message.Payload.Length);
        return new($"a message of {message.Payload.Length} bytes on {message.Topic} (packet too large)") { IsTooLarge = true };
    }

    private void NoteSize(long bytes)
    {
        for (var known = 0L; known < bytes; )
        {
            var found = Interlocked.CompareExchange(ref _largestSent, bytes, known);
            known = found == known ? bytes : found;
        }
    }

    private Task OnDisconnectedAsync(MqttClientDisconnectedEventArgs disconnected)
    {
        // The broker does not report which packet was too large. The largest packet sent so far must be above its limit.
        if (disconnected.Reason == MqttClientDisconnectReason.PacketTooLarge)
        {
            _refusedAt = _time.GetTimestamp();
            Limit?.Refuse(Interlocked.Read(ref _largestSent));
        }

        return EndAsync(ConnectionEnd.Of(disconnected));
    }

    private Task EndAsync(ConnectionEnd why)
    {
        Interlocked.CompareExchange(ref _end, why, null);
        return _lost.CancelAsync();
    }

    // Without its watch, a connection could stall unnoticed. So it ends, and its owner logs the reason and connects again.
    private void OnWatchFailed(Exception error)
    {
        Interlocked.CompareExchange(ref _end, ConnectionEnd.Of(error), null);
        _lost.Cancel();
    }

    /// <summary>
    /// Monitors the connection until it is lost. The client library ignores the broker's keep-alive, and counts only its own pings as
    /// activity.
    /// </summary>
    private async Task WatchAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(_watch.CheckInterval, _time);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            if (_watch.Check(out var mustAsk) is { } fault)
            {
                await EndAsync(new(LossKind.Line, fault));
            }
            else if (mustAsk)
            {
                Ping();
            }
        }
    }

    private async Task AskAsync(CancellationToken stopping)
    {
        try
        {
            await _wire.SendAsync(MqttPingReqPacket.Instance, stopping);
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            // The next check detects the loss.
        }
    }

    /// <summary>
    /// Returns the broker's answer, even if the broker disconnects right after sending it, as mosquitto 2.0.11 does after a refusal.
    /// </summary>
    private async Task<T> AnswerAsync<T>(Task<T> asked, CancellationToken cancellationToken)
    {
        try
        {
            return await asked.WaitAsync(Lost);
        }
        catch (OperationCanceledException) when (Lost.IsCancellationRequested)
        {
            await Task.WhenAny(asked, Task.Delay(s_lastAnswerWait, TimeProvider.System, CancellationToken.None));
            if (asked.IsCompletedSuccessfully)
            {
                return await asked;
            }

            throw;
        }
        catch (MqttCommunicationException exception) when (cancellationToken.IsCancellationRequested)
        {
            // The library reports a cancelled request as a timeout.
            throw new OperationCanceledException(exception.Message, exception, cancellationToken);
        }
        catch (NullReferenceException exception)
        {
            // The library throws this if the connection ends just as a request begins.
            throw new MqttCommunicationException("the connection ended while a request began", exception);
        }
    }
}
