using System.ComponentModel;

namespace FlameEdge.Mqtt.Access;

/// <summary>Compares MQTT filters and topics.</summary>
[Obsolete("Use FlameEdge.Topology.TopicFilter.")]
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TopicFilter
{
    /// <summary>True if a filter matches every topic that another filter or topic matches.</summary>
    public static bool Covers(string allowed, string wanted) => Topology.TopicFilter.Covers(allowed, wanted);

    /// <summary>True if the text is a topic name without wildcards.</summary>
    public static bool IsTopic(string text) => Topology.TopicFilter.IsTopic(text);
}
