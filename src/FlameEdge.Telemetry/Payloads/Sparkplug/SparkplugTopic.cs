namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>A topic of Sparkplug B: <c>spBv1.0/GROUP/KIND/NODE</c>, and <c>/DEVICE</c> for the messages of a node's device.</summary>
/// <param name="Group">The group of nodes.</param>
/// <param name="Kind">Such as <c>NBIRTH</c> or <c>DDATA</c>.</param>
/// <param name="Node">The edge node.</param>
/// <param name="Device">Its device; null for the node itself.</param>
internal sealed record SparkplugTopic(string Group, string Kind, string Node, string? Device)
{
    /// <summary>The prefix of all Sparkplug B topics.</summary>
    public const string Start = "spBv1.0/";

    /// <summary>The level of <see cref="Node"/>, counted from 0.</summary>
    public const int NodeLevel = 3;

    /// <summary>The node's name with its group.</summary>
    public string NodeName => $"{Group}/{Node}";

    /// <summary>The name of the node or device that sends: <c>GROUP/NODE/DEVICE</c>.</summary>
    public string Name => Device is null ? NodeName : $"{NodeName}/{Device}";

    /// <summary>The topic of this sender's data.</summary>
    public string Data => Device is null ? $"{Start}{Group}/NDATA/{Node}" : $"{Start}{Group}/DDATA/{Node}/{Device}";

    /// <summary>The topic of commands to the node.</summary>
    public string Commands => $"{Start}{Group}/NCMD/{Node}";

    public bool IsBirth => Kind is "NBIRTH" or "DBIRTH";

    public bool IsData => Kind is "NDATA" or "DDATA";

    /// <summary>Parses a topic; null if it is not the topic of a Sparkplug B node or device.</summary>
    public static SparkplugTopic? Of(string topic) =>
        !topic.StartsWith(Start, StringComparison.Ordinal)
            ? null
            : topic.Split('/', 5) switch
            {
                [_, var group, ['N', ..] and var kind, var node] => new(group, kind, node, null),
                [_, var group, ['D', ..] and var kind, var node, var device] => new(group, kind, node, device),
                _ => null,
            };
}
