namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The Sparkplug nodes and devices from which one dataset has received messages.</summary>
/// <param name="fields">The names of the metrics that it reads.</param>
/// <param name="label">The name of the metric with the class; null for none.</param>
internal sealed class SparkplugSenders(IEnumerable<string> fields, string? label)
{
    /// <summary>The maximum number of nodes and devices. A further one replaces the sender that has been silent longest.</summary>
    public const int MaxSenders = 4096;

    // The size limit of the stored births. The senders that have been silent longest are left out.
    private const int MaxBytes = 1 << 20;

    private readonly HashSet<string> _wanted = [.. fields.Append(label).OfType<string>().SelectMany(WithTemplates)];
    private readonly Dictionary<string, LinkedListNode<SparkplugSender>> _byName = new(StringComparer.Ordinal);
    private readonly LinkedList<SparkplugSender> _byAge = [];

    /// <summary>The senders that need a new birth.</summary>
    public IEnumerable<SparkplugSender> InNeed => _byAge.Where(static sender => sender.Need != BirthNeed.None);

    /// <summary>Returns the sender of a topic, and creates it if it is unknown.</summary>
    public SparkplugSender Of(SparkplugTopic topic)
    {
        if (_byName.TryGetValue(topic.Name, out var known))
        {
            _byAge.Remove(known);
            _byAge.AddLast(known);
            return known.Value;
        }

        if (_byName.Count == MaxSenders && _byAge.First is { } oldest)
        {
            _byName.Remove(oldest.Value.Topic.Name);
            _byAge.RemoveFirst();
        }

        var sender = new SparkplugSender(topic, _wanted);
        _byName[topic.Name] = _byAge.AddLast(sender);
        return sender;
    }

    /// <summary>The session of a topic's node.</summary>
    public SparkplugSession SessionOf(SparkplugTopic topic) => Of(topic.Device is null ? topic : topic with { Device = null }).Session;

    /// <summary>The node of a topic and its devices, as far as they are known.</summary>
    public IEnumerable<SparkplugSender> OfNode(SparkplugTopic topic) =>
        _byAge.Where(sender => sender.Topic.Node == topic.Node && sender.Topic.Group == topic.Group);

    /// <summary>Writes the births. The bytes change only when a birth or a class changes, or in the last write before a stop.</summary>
    public void Write(BinaryWriter writer, bool isEnding)
    {
        writer.Write(label ?? string.Empty);
        writer.Write(_wanted.Count);
        foreach (var name in _wanted)
        {
            writer.Write(name);
        }

        var room = MaxBytes;
        var stored = _byAge
            .Reverse()
            .Select(sender => (sender.Topic.Data, Bytes: PacedDocument.BytesOf(own => Write(own, sender, isEnding))))
            .TakeWhile(sender => (room -= sender.Bytes.Length) >= 0)
            .OrderBy(static sender => sender.Data, StringComparer.Ordinal)
            .ToList();
        writer.Write(stored.Count);
        stored.ForEach(sender => writer.Write(sender.Bytes));
    }

    /// <summary>Restores the stored births.</summary>
    /// <param name="report">Receives a message if the dataset has a field whose alias was not stored.</param>
    public void Restore(BinaryReader reader, Action<string> report)
    {
        var isSameLabel = reader.ReadOptionalText() == label;
        var known = Enumerable.Range(0, reader.ReadCount()).Select(_ => reader.ReadString()).ToList();
        var added = _wanted.Except(known).MaxBy(static name => name.Length);
        for (var left = reader.ReadCount(); left > 0; left--)
        {
            var sender = Of(SparkplugTopic.Of(reader.ReadString()) ?? throw new InvalidDataException("a topic is none of Sparkplug"));
            sender.Session.Restore(reader);
            sender.Restore(reader);
            if (!isSameLabel)
            {
                sender.Label = null;
            }

            // The sender may have the added field, so its aliases must count as unknown.
            if (added is not null && !sender.HasWanted)
            {
                sender.Forget();
            }
        }

        if (added is not null && _byAge.Any(static sender => sender.HasAliases))
        {
            report(
                $"the alias of the added field '{added}' is unknown until the next birth; "
                    + "send each node the command 'Node Control/Rebirth'"
            );
        }
    }

    private static void Write(BinaryWriter writer, SparkplugSender sender, bool isEnding)
    {
        writer.Write(sender.Topic.Data);
        sender.Session.Write(writer, isEnding);
        sender.Write(writer);
    }

    private static IEnumerable<string> WithTemplates(string field) =>
        Enumerable.Range(1, field.Length).Where(end => end == field.Length || field[end] == '/').Select(end => field[..end]);
}
