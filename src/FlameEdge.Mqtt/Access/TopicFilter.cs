using System.ComponentModel;

namespace FlameEdge.Mqtt.Access;

/// <summary>How MQTT filters and topics relate.</summary>
[Obsolete("Use FlameEdge.Topology.TopicFilter.")]
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TopicFilter
{
    /// <summary>Whether a filter matches all that another filter or a topic matches.</summary>
    public static bool Covers(string allowed, string wanted) => Topology.TopicFilter.Covers(allowed, wanted);

    /// <summary>True for the name of one topic: no wildcards.</summary>
    public static bool IsTopic(string text) => Topology.TopicFilter.IsTopic(text);
}
