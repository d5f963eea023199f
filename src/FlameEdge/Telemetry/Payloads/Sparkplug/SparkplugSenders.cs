namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The Sparkplug nodes and devices that one dataset has heard.</summary>
/// <param name="fields">The names of the metrics that it reads.</param>
internal sealed class SparkplugSenders(IEnumerable<string> fields)
{
    /// <summary>Nodes and devices that are remembered. A further one takes the place of the one that was heard longest ago.</summary>
    public const int Most = 4096;

    private readonly HashSet<string> _wanted = [.. fields.SelectMany(WithTemplates)];
    private readonly Dictionary<string, LinkedListNode<SparkplugSender>> _byName = new(StringComparer.Ordinal);
    private readonly LinkedList<SparkplugSender> _byAge = [];

    /// <summary>The sender of a topic, which is new if it was not known.</summary>
    public SparkplugSender Of(SparkplugTopic topic)
    {
        if (_byName.TryGetValue(topic.Name, out var known))
        {
            _byAge.Remove(known);
            _byAge.AddLast(known);
            return known.Value;
        }

        if (_byName.Count == Most && _byAge.First is { } oldest)
        {
            _byName.Remove(oldest.Value.Topic.Name);
            _byAge.RemoveFirst();
        }

        var sender = new SparkplugSender(topic, _wanted);
        _byName[topic.Name] = _byAge.AddLast(sender);
        return sender;
    }

    /// <summary>The node of a topic and its devices, as far as they are known.</summary>
    public IEnumerable<SparkplugSender> OfNode(SparkplugTopic topic) =>
        _byAge.Where(sender => sender.Topic.Node == topic.Node && sender.Topic.Group == topic.Group);

    private static IEnumerable<string> WithTemplates(string field) =>
        Enumerable.Range(1, field.Length).Where(end => end == field.Length || field[end] == '/').Select(end => field[..end]);
}
