using System.Collections.Concurrent;
using System.Threading.Channels;
using FlameEdge.Mqtt.Access;
using MQTTnet.Adapter;
using MQTTnet.Exceptions;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>An admitted client's connection to the embedded broker: handles its packets, and sends those of its session.</summary>
/// <param name="reportTooLarge">Receives the size of a payload for which the client is disconnected.</param>
internal sealed class BrokerConnection(
    IMqttChannelAdapter client,
    MqttConnectPacket connect,
    BrokerSessions sessions,
    EmbeddedBrokerOptions options,
    Action<long> reportTooLarge
) : IDisposable
{
    // A client has at most 65,535 requests open. One that is owed more answers does not read them.
    private const int MaxAnswers = 2 * ushort.MaxValue;

    private const int MaxBeforeAnswer = 256;

    // MQTT 3.1.1 cannot state an expiry. The files for mosquitto set the same time.
    private static readonly TimeSpan s_unstatedExpiry = TimeSpan.FromDays(1);

    // The time for the last packets to a client that may not read any more.
    private static readonly TimeSpan s_farewell = TimeSpan.FromSeconds(1);

    private readonly bool _isVersion5 = client.PacketFormatterAdapter.ProtocolVersion == MqttProtocolVersion.V500;
    private readonly CancellationTokenSource _ending = new(Timeout.InfiniteTimeSpan, options.Time);
    private readonly ConcurrentQueue<MqttPacket> _answers = new();
    private readonly Channel<bool> _due = Channel.CreateBounded<bool>(1);
    private MqttDisconnectPacket? _goodbye;
    private MqttDisconnectPacket? _dismissal;

    /// <summary>How long the session lasts after this connection.</summary>
    public TimeSpan Expiry =>
        _isVersion5 ? TimeSpan.FromSeconds(_goodbye is { SessionExpiryInterval: > 0 and var last } ? last : connect.SessionExpiryInterval)
        : connect.CleanSession ? TimeSpan.Zero
        : s_unstatedExpiry;

    /// <summary>Serves the client until the connection ends.</summary>
    /// <param name="welcome">The answer to the client's first packet.</param>
    /// <param name="rights">Null if the broker asks for no login.</param>
    public async Task RunAsync(MqttConnAckPacket welcome, UserAccess? rights, CancellationToken stopping)
    {
        await using var stop = stopping.Register(() => End(MqttDisconnectReasonCode.ServerShuttingDown));
        (var session, welcome.IsSessionPresent) = sessions.Open(this, connect, rights);
        Answer(welcome);
        using var patience = new CancellationTokenSource();
        var sending = SendAllAsync(session, patience.Token);
        try
        {
            await ReceiveAllAsync(session);
        }
        finally
        {
            if (sessions.Leave(session, this) && !stopping.IsCancellationRequested)
            {
                PublishWill(session);
            }

            if (_isVersion5 && _dismissal is { } dismissal)
            {
                Answer(dismissal);
            }

            _due.Writer.Complete();
            patience.CancelAfter(s_farewell);
            await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Ends the connection, on another thread. A client of MQTT 5 receives the first reason.</summary>
    public void End(MqttDisconnectReasonCode reason)
    {
        if (Interlocked.CompareExchange(ref _dismissal, new() { ReasonCode = reason }, null) is null)
        {
            _ = _ending.CancelAsync();
        }
    }

    /// <summary>Sends a packet before the messages that wait.</summary>
    public void Answer(MqttPacket answer)
    {
        _answers.Enqueue(answer);
        Wake();
    }

    /// <summary>Looks for packets to send.</summary>
    public void Wake() => _due.Writer.TryWrite(true);

    public void Dispose() => _ending.Dispose();

    private async Task SendAllAsync(BrokerSession session, CancellationToken cancellationToken)
    {
        var window = connect.ReceiveMaximum > 0 ? connect.ReceiveMaximum : ushort.MaxValue;
        await foreach (var _ in _due.Reader.ReadAllAsync(cancellationToken))
        {
            while ((_answers.TryDequeue(out var answer) ? answer : sessions.Take(session, this, window)) is { } packet)
            {
                await client.SendPacketAsync(packet, cancellationToken);

                // Clients rely on getting a subscription's retained messages before the next answer.
                var left = packet is MqttSubAckPacket ? MaxBeforeAnswer : 0;
                while (left-- > 0 && sessions.Take(session, this, window) is { } message)
                {
                    await client.SendPacketAsync(message, cancellationToken);
                }
            }
        }
    }

    private async Task ReceiveAllAsync(BrokerSession session)
    {
        var silence = connect.KeepAlivePeriod > 0 ? TimeSpan.FromSeconds(1.5 * connect.KeepAlivePeriod) : Timeout.InfiniteTimeSpan;
        while (_goodbye is null)
        {
            // One busy client must not keep a thread.
            await Task.Yield();
            _ending.CancelAfter(silence);
            if (_ending.IsCancellationRequested || await client.ReceivePacketAsync(_ending.Token) is not { } packet)
            {
                break;
            }

            Handle(session, packet);
            if (_answers.Count > MaxAnswers)
            {
                End(MqttDisconnectReasonCode.QuotaExceeded);
            }
        }

        if (_ending.IsCancellationRequested)
        {
            End(MqttDisconnectReasonCode.KeepAliveTimeout);
        }
    }

    private void Handle(BrokerSession session, MqttPacket packet)
    {
        switch (packet)
        {
            case MqttPublishPacket message when message.Payload.Length > options.MaximumPacketBytes:
                reportTooLarge(message.Payload.Length);
                End(MqttDisconnectReasonCode.PacketTooLarge);
                break;
            case MqttPublishPacket message:
                Receive(session, message);
                break;
            case MqttPubAckPacket or MqttPubCompPacket or MqttPubRecPacket { ReasonCode: >= MqttPubRecReasonCode.UnspecifiedError }:
                sessions.Change(session, this, () => session.Queue.Acknowledge(((MqttPacketWithIdentifier)packet).PacketIdentifier));
                Wake();
                break;
            case MqttPubRecPacket { PacketIdentifier: var id }:
                sessions.Change(session, this, () => session.Queue.MarkReceived(id));
                Answer(new MqttPubRelPacket { PacketIdentifier = id });
                break;
            case MqttPubRelPacket { PacketIdentifier: var id }:
                sessions.Change(session, this, () => session.Unreleased.Remove(id));
                Answer(new MqttPubCompPacket { PacketIdentifier = id });
                break;
            case MqttSubscribePacket request:
                sessions.Subscribe(session, this, request);
                break;
            case MqttUnsubscribePacket request:
                sessions.Unsubscribe(session, this, request);
                break;
            case MqttPingReqPacket:
                Answer(MqttPingRespPacket.Instance);
                break;
            case MqttDisconnectPacket goodbye:
                _goodbye = goodbye;
                break;
            default:
                throw new MqttProtocolViolationException($"a client must not send {packet.GetRfcName()} here");
        }
    }

    private void Receive(BrokerSession session, MqttPublishPacket message)
    {
        var id = message.PacketIdentifier;
        if (message.QualityOfServiceLevel == MqttQualityOfServiceLevel.ExactlyOnce)
        {
            var isNew = false;
            sessions.Change(session, this, () => isNew = session.Unreleased.Add(id));
            var code = isNew ? Publish(session, message) : MqttPubAckReasonCode.Success;
            if (code >= MqttPubAckReasonCode.UnspecifiedError)
            {
                sessions.Change(session, this, () => session.Unreleased.Remove(id));
            }

            Answer(new MqttPubRecPacket { PacketIdentifier = id, ReasonCode = (MqttPubRecReasonCode)code });
        }
        else if (Publish(session, message) is var code && message.QualityOfServiceLevel == MqttQualityOfServiceLevel.AtLeastOnce)
        {
            Answer(new MqttPubAckPacket { PacketIdentifier = id, ReasonCode = code });
        }
    }

    private MqttPubAckReasonCode Publish(BrokerSession session, MqttPublishPacket message) =>
        message.Topic is null || !Topology.TopicFilter.IsTopic(message.Topic) ? MqttPubAckReasonCode.TopicNameInvalid
        : session.Rights?.MayWrite(message.Topic) is false ? MqttPubAckReasonCode.NotAuthorized
        : sessions.Publish(session, message) ? MqttPubAckReasonCode.Success
        : MqttPubAckReasonCode.NoMatchingSubscribers;

    private void PublishWill(BrokerSession session)
    {
        if (connect.WillFlag && _goodbye is null or { ReasonCode: MqttDisconnectReasonCode.DisconnectWithWillMessage })
        {
            Publish(
                session,
                new()
                {
                    Topic = connect.WillTopic,
                    PayloadSegment = connect.WillMessage ?? [],
                    QualityOfServiceLevel = connect.WillQoS,
                    Retain = connect.WillRetain,
                    ContentType = connect.WillContentType,
                    CorrelationData = connect.WillCorrelationData,
                    MessageExpiryInterval = connect.WillMessageExpiryInterval,
                    PayloadFormatIndicator = connect.WillPayloadFormatIndicator,
                    ResponseTopic = connect.WillResponseTopic,
                    UserProperties = connect.WillUserProperties,
                }
            );
        }
    }
}
