using FlameEdge.Mqtt.Access;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>The sessions of the embedded broker. Thread-safe.</summary>
/// <remarks>One lock orders all subscriptions and messages, so no subscriber misses a retained message or gets an older one last.</remarks>
/// <param name="reportDrop">Receives the client's id for each message that its queue has dropped. It is called outside the lock.</param>
internal sealed class BrokerSessions(EmbeddedBrokerOptions options, Action<string> reportDrop)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, BrokerSession> _sessions = new(StringComparer.Ordinal);
    private readonly BrokerRoutes _routes = new();
    private BrokerTraffic _traffic;

    public BrokerTraffic Traffic => Read(() => _traffic);

    /// <summary>The size of the messages in all queues.</summary>
    public long QueuedBytes => Read(() => _sessions.Values.Sum(static session => session.Queue.Bytes));

    /// <summary>Gives a connection its session, and ends another connection with the same id.</summary>
    public (BrokerSession Session, bool IsResumed) Open(BrokerConnection connection, MqttConnectPacket connect, UserAccess? rights)
    {
        lock (_gate)
        {
            if (_sessions.GetValueOrDefault(connect.ClientId) is { Connection: { } former } taken)
            {
                former.End(MqttDisconnectReasonCode.SessionTakenOver);
                Leave(taken, former);
            }

            if (_sessions.TryGetValue(connect.ClientId, out var known) && (connect.CleanSession || HasExpired(known)))
            {
                Delete(known);
            }

            var isResumed = _sessions.TryGetValue(connect.ClientId, out var session);
            session ??= _sessions[connect.ClientId] = new(connect.ClientId, new(options.QueueLimit, options.QueueBytes));
            session.Connection = connection;
            session.Rights = rights;
            return (session, isResumed);
        }
    }

    /// <summary>Takes a session from its connection. False if another connection has taken it over.</summary>
    public bool Leave(BrokerSession session, BrokerConnection connection) => Change(session, connection, () =>
        {
            session.Connection = null;
            session.Absence = (options.Time.GetTimestamp(), connection.Expiry);
            session.Queue.Rewind();
            if (HasExpired(session))
            {
                Delete(session);
            }
        });

    /// <summary>Deletes the sessions whose clients have been away for too long.</summary>
    public void DeleteExpired()
    {
        lock (_gate)
        {
            _sessions.Values.Where(HasExpired).ToList().ForEach(Delete);
        }
    }

    /// <summary>Runs a change under the lock. False, and no change, if the session is not this connection's any more.</summary>
    public bool Change(BrokerSession session, BrokerConnection connection, Action change)
    {
        lock (_gate)
        {
            if (session.Connection != connection)
            {
                return false;
            }

            change();
            return true;
        }
    }

    /// <summary>Returns a connection's next packet from its queue; null for none.</summary>
    public MqttPacket? Take(BrokerSession session, BrokerConnection connection, ushort window)
    {
        lock (_gate)
        {
            return session.Connection == connection ? session.Queue.Take(window) : null;
        }
    }

    /// <summary>Queues a message for its subscribers. False if there is none.</summary>
    public bool Publish(BrokerSession sender, MqttPublishPacket message)
    {
        List<string> drops = [];
        Dictionary<BrokerSession, MqttPublishPacket> copies;
        lock (_gate)
        {
            _traffic = _traffic with { Published = _traffic.Published + 1 };
            copies = _routes.Publish(sender, message);
            foreach (var (session, copy) in copies)
            {
                Deliver(session, copy, drops);
            }
        }

        drops.ForEach(reportDrop);
        return copies.Count > 0;
    }

    /// <summary>Adds subscriptions, answers the request, and queues each retained message of its filters once.</summary>
    public void Subscribe(BrokerSession session, BrokerConnection connection, MqttSubscribePacket request)
    {
        List<string> drops = [];
        Change(session, connection, () =>
        {
            var codes = request.TopicFilters.ConvertAll(filter => CodeOf(session, filter));
            connection.Answer(new MqttSubAckPacket { PacketIdentifier = request.PacketIdentifier, ReasonCodes = codes });
            request
                .TopicFilters.Where((_, index) => codes[index] <= MqttSubscribeReasonCode.GrantedQoS2)
                .OrderByDescending(static filter => filter.QualityOfServiceLevel)
                .SelectMany(filter => _routes.Subscribe(session, filter, request.SubscriptionIdentifier))
                .DistinctBy(static copy => copy.Topic)
                .ToList()
                .ForEach(copy => Deliver(session, copy, drops));
        });
        drops.ForEach(reportDrop);
    }

    /// <summary>Removes subscriptions, and answers the request.</summary>
    public void Unsubscribe(BrokerSession session, BrokerConnection connection, MqttUnsubscribePacket request) =>
        Change(session, connection, () =>
            connection.Answer(
                new MqttUnsubAckPacket
                {
                    PacketIdentifier = request.PacketIdentifier,
                    ReasonCodes = request.TopicFilters.ConvertAll(filter =>
                        _routes.Unsubscribe(session, filter)
                            ? MqttUnsubscribeReasonCode.Success
                            : MqttUnsubscribeReasonCode.NoSubscriptionExisted
                    ),
                }
            )
        );

    private static MqttSubscribeReasonCode CodeOf(BrokerSession session, MqttTopicFilter filter) =>
        filter switch
        {
            { Topic: null or "" } or { QualityOfServiceLevel: > MqttQualityOfServiceLevel.ExactlyOnce } =>
                MqttSubscribeReasonCode.TopicFilterInvalid,
            _ when Topology.TopicFilter.WildcardProblem(filter.Topic) is not null => MqttSubscribeReasonCode.TopicFilterInvalid,
            _ when filter.Topic.StartsWith("$share/", StringComparison.Ordinal) => MqttSubscribeReasonCode.SharedSubscriptionsNotSupported,
            _ when session.Rights?.MayRead(filter.Topic) is false => MqttSubscribeReasonCode.NotAuthorized,
            _ => (MqttSubscribeReasonCode)filter.QualityOfServiceLevel,
        };

    private void Deliver(BrokerSession session, MqttPublishPacket copy, List<string> drops)
    {
        var isMissed = session.Connection is null && copy.QualityOfServiceLevel == MqttQualityOfServiceLevel.AtMostOnce;
        if (isMissed || session.Rights?.MayRead(copy.Topic) is false)
        {
            return;
        }

        var dropped = session.Queue.Add(copy);
        drops.AddRange(Enumerable.Repeat(session.Id, dropped));
        _traffic = _traffic with { Delivered = _traffic.Delivered + 1, Dropped = _traffic.Dropped + dropped };
        session.Connection?.Wake();
    }

    private bool HasExpired(BrokerSession session) =>
        session.Connection is null && options.Time.GetElapsedTime(session.Absence.Left) >= session.Absence.Expiry;

    private void Delete(BrokerSession session)
    {
        session.Filters.ToList().ForEach(filter => _routes.Unsubscribe(session, filter));
        _sessions.Remove(session.Id);
    }

    private T Read<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
