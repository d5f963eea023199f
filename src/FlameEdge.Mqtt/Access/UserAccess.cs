namespace FlameEdge.Mqtt.Access;

/// <summary>What an MQTT user may write and read.</summary>
/// <param name="User">The user: a certificate's common name.</param>
/// <param name="Write">Filters of the topics it may publish on, its last will included.</param>
/// <param name="Read">Filters of the topics it may receive. It may subscribe to these filters and to narrower ones.</param>
public sealed record UserAccess(string User, IReadOnlyList<string> Write, IReadOnlyList<string> Read)
{
    /// <summary>True if the user may publish on the topic.</summary>
    public bool MayWrite(string topic) =>
        Topology.TopicFilter.IsTopic(topic) && Write.Any(filter => Topology.TopicFilter.Covers(filter, topic));

    /// <summary>True if the user may subscribe to the filter, or receive messages on the topic.</summary>
    public bool MayRead(string filter) => Read.Any(allowed => Topology.TopicFilter.Covers(allowed, filter));
}
