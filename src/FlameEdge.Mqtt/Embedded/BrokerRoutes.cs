using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>The embedded broker's subscriptions and retained messages. Makes the receivers' copies of a message. Not thread-safe.</summary>
internal sealed class BrokerRoutes
{
    private readonly TopicTree<Dictionary<BrokerSession, Subscription>> _filters = new();
    private readonly TopicTree<MqttPublishPacket> _retained = new();

    /// <summary>Adds or replaces a subscription. Returns the copies of the retained messages that it brings.</summary>
    /// <param name="identifier">The subscription identifier; 0 for none.</param>
    public IEnumerable<MqttPublishPacket> Subscribe(BrokerSession session, MqttTopicFilter filter, uint identifier)
    {
        var subscription = (_filters[filter.Topic] ??= [])[session] = new(filter, identifier);
        var isNew = session.Filters.Add(filter.Topic);
        return filter.RetainHandling switch
        {
            MqttRetainHandling.DoNotSendOnSubscribe => [],
            MqttRetainHandling.SendAtSubscribeIfNewSubscriptionOnly when !isNew => [],
            _ => _retained.OfTopicsFor(filter.Topic).Select(message => CopyOf(message, subscription, retain: true)),
        };
    }

    /// <summary>Removes a subscription; false if there is none.</summary>
    public bool Unsubscribe(BrokerSession session, string filter)
    {
        if (_filters[filter] is { } sessions && sessions.Remove(session) && sessions.Count == 0)
        {
            _filters[filter] = null;
        }

        return session.Filters.Remove(filter);
    }

    /// <summary>Retains a message if it asks for that. Returns one copy for each session, however many of its filters match.</summary>
    public Dictionary<BrokerSession, MqttPublishPacket> Publish(BrokerSession sender, MqttPublishPacket message)
    {
        if (message.Retain)
        {
            _retained[message.Topic] = message.Payload.IsEmpty ? null : message;
        }

        var copies = new Dictionary<BrokerSession, MqttPublishPacket>();
        foreach (var (session, subscription) in _filters.OfFiltersFor(message.Topic).SelectMany(static sessions => sessions))
        {
            if (!subscription.Filter.NoLocal || session != sender)
            {
                var copy = CopyOf(message, subscription, message.Retain && subscription.Filter.RetainAsPublished);
                copies[session] = copies.TryGetValue(session, out var other) ? Join(other, copy) : copy;
            }
        }

        return copies;
    }

    private static MqttPublishPacket CopyOf(MqttPublishPacket message, Subscription subscription, bool retain) =>
        new()
        {
            Topic = message.Topic,
            Payload = message.Payload,
            QualityOfServiceLevel = (MqttQualityOfServiceLevel)
                Math.Min((int)message.QualityOfServiceLevel, (int)subscription.Filter.QualityOfServiceLevel),
            Retain = retain,
            SubscriptionIdentifiers = subscription.Identifier == 0 ? null : [subscription.Identifier],
            ContentType = message.ContentType,
            CorrelationData = message.CorrelationData,
            MessageExpiryInterval = message.MessageExpiryInterval,
            PayloadFormatIndicator = message.PayloadFormatIndicator,
            ResponseTopic = message.ResponseTopic,
            UserProperties = message.UserProperties,
        };

    private static MqttPublishPacket Join(MqttPublishPacket one, MqttPublishPacket other)
    {
        one.QualityOfServiceLevel = (MqttQualityOfServiceLevel)Math.Max((int)one.QualityOfServiceLevel, (int)other.QualityOfServiceLevel);
        one.Retain |= other.Retain;
        one.SubscriptionIdentifiers = [.. (one.SubscriptionIdentifiers ?? []).Union(other.SubscriptionIdentifiers ?? [])];
        return one;
    }

    private sealed record Subscription(MqttTopicFilter Filter, uint Identifier);
}
