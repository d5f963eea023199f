using FlameEdge.Models.Telemetry;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Reads Sparkplug B: data, the births that explain its aliases, and deaths. A field is the name of a metric.</summary>
internal sealed class SparkplugPayload : IPayloadFormat
{
    private const string WholeFilter = "spBv1.0/GROUP/#";
    private readonly SampleMaker _maker;
    private readonly string?[] _fields;
    private readonly string? _label;
    private bool _hasWarnedOfMissed;

    public SparkplugPayload(TelemetrySettings settings, SampleMaker maker)
    {
        _maker = maker;
        _fields = [.. maker.Fields.Select(static field => field is null ? null : ComposedText.Of(field))];
        _label = settings.ClassField is { } label ? ComposedText.Of(label) : null;
        Senders = new(_fields.OfType<string>(), _label);
    }

    /// <summary>The nodes and devices that have sent messages, with their births.</summary>
    public SparkplugSenders Senders { get; }

    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        // Commands and the state of host applications share the filter, but come from no sensor.
        var parts = SparkplugTopic.Of(topic);
        if (parts is { Kind: "NCMD" or "DCMD" } || topic.StartsWith($"{SparkplugTopic.Start}STATE/", StringComparison.Ordinal))
        {
            faults.Reason = DropReason.OtherMetrics;
            return [];
        }

        switch (parts?.Kind)
        {
            case "NDEATH" or "DDEATH":
                NoteDeath(parts, SparkplugMessage.Read(payload), faults);
                return [];
            case "NBIRTH" or "DBIRTH":
                return ReadBirth(parts, payload, faults);
            case "NDATA" or "DDATA":
                return MessageOf(payload, faults) is { } data ? ReadData(parts, data, faults) : [];
            default:
                faults.Add(string.Empty, static () =>
                    $"the topic is not a Sparkplug B topic; set 'filter' to {WholeFilter} with your group"
                );
                return [];
        }
    }

    private static SparkplugMessage? MessageOf(ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var message = SparkplugMessage.Read(payload);
        if (message is null)
        {
            faults.Add(string.Empty, static () =>
                $"a message is not Sparkplug B, or has more than {SparkplugMessage.LargestBytes >> 20} MiB or "
                + $"{SparkplugMessage.MaxMetrics} metrics; check what the node sends"
            );
        }
        else if (message.IsCompressed)
        {
            faults.Add(string.Empty, static () => "a message of Sparkplug B is compressed; switch compression off at the node");
        }

        return message is { IsCompressed: false } ? message : null;
    }

    private static string UnknownAlias(SparkplugSender sender, SparkplugMetric metric) =>
        $"{ReceivedText.QuoteWhole(sender.Topic.Name)} sends the alias {metric.Alias}, "
        + "and the agent has seen no birth message with its name. "
        + $"Set 'filter' to {WholeFilter}, so that births arrive. Then restart the node, or send it the command 'Node Control/Rebirth'. "
        + "Or switch aliases off at the node";

    private void NoteDeath(SparkplugTopic topic, SparkplugMessage? death, PayloadFaults faults)
    {
        var session = Senders.SessionOf(topic);
        if (topic.Device is not null)
        {
            session.Count(death);
            faults.Offline.Add(_maker.Devices.Of(topic.Data));
        }
        else if (session.TryEnd(death))
        {
            faults.Offline.AddRange(Senders.OfNode(topic).Select(one => _maker.Devices.Of(one.Topic.Data)).Distinct());
        }
    }

    private List<TelemetrySamples> ReadBirth(SparkplugTopic topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        // Even an unreadable birth invalidates the aliases of the earlier birth.
        var sender = Senders.Of(topic);
        foreach (var ended in topic.Device is null ? Senders.OfNode(topic) : [sender])
        {
            ended.Forget();
        }

        if (MessageOf(payload, faults) is not { } birth)
        {
            return [];
        }

        if (topic.Device is null)
        {
            sender.Session.Begin(birth);
        }
        else
        {
            Senders.SessionOf(topic).Count(birth);
        }

        // A node has a birth even if only its devices have metrics.
        sender.Learn(birth);
        if (topic.Device is null && birth.Metrics.TrueForAll(IsOfProtocol) && !sender.HasWanted)
        {
            faults.Reason = DropReason.OtherMetrics;
            return [];
        }

        return ReadMetrics(sender, birth, isBirth: true, faults);
    }

    // A data message names neither its birth nor its session. A missed birth shows only if the data does not fit the known birth.
    private List<TelemetrySamples> ReadData(SparkplugTopic topic, SparkplugMessage data, PayloadFaults faults)
    {
        var session = Senders.SessionOf(topic);
        var sender = Senders.Of(topic);
        session.Count(data);
        if (session.IsInDoubt && sender.Misfit(data.Metrics) is { } alias)
        {
            faults.Warn(
                $"aliases of {topic.NodeName}",
                $"the alias {alias} of {ReceivedText.QuoteWhole(topic.Name)} does not fit its last known birth, so the agent has missed "
                    + "a newer one. It forgets all aliases of this node. Send the node the command 'Node Control/Rebirth'"
            );
            foreach (var ended in Senders.OfNode(topic))
            {
                ended.Forget();
            }
        }
        else if (session.HasMissed && sender.HasAliases && !_hasWarnedOfMissed)
        {
            _hasWarnedOfMissed = true;
            faults.Warn(
                "missed messages",
                $"the agent may have missed messages of {ReceivedText.QuoteWhole(topic.NodeName)}, and uses the aliases of the last birth "
                    + "that it has seen. If the node's metrics have changed since, send it the command 'Node Control/Rebirth'"
            );
        }

        return ReadMetrics(sender, data, isBirth: false, faults);
    }

    private static bool IsOfProtocol(SparkplugMetric metric) => metric.Name?.Split('/')[0] is "bdSeq" or "Node Control" or "Properties";

    private List<TelemetrySamples> ReadMetrics(SparkplugSender sender, SparkplugMessage message, bool isBirth, PayloadFaults faults)
    {
        var metrics = sender.Named(message.Metrics).ToList();
        var parts = PartsOf(sender, metrics, faults);
        foreach (var (part, metric) in parts)
        {
            // In a birth, a metric's own time is that of its last change, which may be days ago.
            var time = isBirth || metric.Time == 0 ? message.Time : metric.Time;
            part.Time = time == 0 ? null : ReadingValue.TimeOf(time);
            part.Label = sender.Label;
        }

        if (metrics.Select(static named => named.Metric).FirstOrDefault(sender.IsUnknown) is { } unknown)
        {
            if (parts.Count == 0)
            {
                faults.Reason = DropReason.UnknownAlias;
                faults.Add(string.Empty, () => UnknownAlias(sender, unknown));
                return [];
            }

            faults.Warn("some aliases unknown", UnknownAlias(sender, unknown));
        }

        // A data message has only the metrics that changed. If the birth lacked the fields, the fault was reported for the birth.
        if (parts.Count == 0 && !isBirth && sender.IsBorn)
        {
            if (sender.HasWanted)
            {
                faults.Reason = DropReason.OtherMetrics;
            }

            faults.WithoutSamples.Add((_maker.Devices.Of(sender.Topic.Data), default));
            return [];
        }

        List<Reading> readings = parts.Count > 0 ? parts.ConvertAll(static one => one.Part) : [new(_fields.Length)];
        return _maker.MakeOfParts(sender.Topic.Data, readings, () => NumbersIn(sender, metrics), faults);
    }

    private static IEnumerable<string> NumbersIn(SparkplugSender sender, List<(string? Name, SparkplugMetric Metric)> metrics) =>
        from named in metrics
        where named.Name is not null && named.Metric.ValuesOf(sender.TypeOf(named.Name, named.Metric)) is not null
        select named.Name;

    private List<(Reading Part, SparkplugMetric Metric)> PartsOf(
        SparkplugSender sender,
        List<(string? Name, SparkplugMetric Metric)> metrics,
        PayloadFaults faults
    )
    {
        var parts = new List<(Reading, SparkplugMetric)>();
        foreach (var (name, metric) in metrics)
        {
            if (name is not null && name == _label)
            {
                sender.Label = TextOf(metric, sender.TypeOf(name, metric)) is { } text ? ReceivedText.Key(text) : null;
            }

            if (name is not null && Array.IndexOf(_fields, name) is >= 0 and var field)
            {
                parts.Add((PartOf(field, metric, sender.TypeOf(name, metric), faults), metric));
            }
        }

        return parts;
    }

    private static string? TextOf(SparkplugMetric metric, SparkplugMetric.Types type) =>
        metric switch
        {
            { IsMissing: true } => null,
            { Text: { } text } => text,
            _ => metric.ValuesOf(type) is [var number] ? NameOf(metric, number) : null,
        };

    private static string? NameOf(SparkplugMetric metric, double number) =>
        metric.Holder switch
        {
            SparkplugMetric.Holders.Boolean => number == 0 ? "false" : "true",
            _ => double.IsNaN(number) ? null : FormattableString.Invariant($"{number}"),
        };

    private Reading PartOf(int field, SparkplugMetric metric, SparkplugMetric.Types type, PayloadFaults faults)
    {
        var part = new Reading(_fields.Length);
        var values = _maker.States.Has(field) ? [_maker.States.CodeOf(TextOf(metric, type) ?? string.Empty)] : metric.ValuesOf(type);
        part.Values[field] = values ?? [double.NaN];
        if (values is null)
        {
            part.NoteUnreadable(field, ReadingValue.NoNumber(_fields[field], metric.Text ?? $"a value of data type {(uint)type}"));
        }
        else if (type == SparkplugMetric.Types.Unknown && metric.NeedsType)
        {
            faults.Warn(
                $"type of {_fields[field]}",
                $"metric '{_fields[field]}' has no data type, and the agent has seen no birth message with it. "
                    + $"It is read as a negative number. If that is wrong, set 'filter' to {WholeFilter} and restart the node"
            );
        }

        return part;
    }
}
