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
    private readonly SparkplugSenders _senders;

    public SparkplugPayload(TelemetrySettings settings, SampleMaker maker)
    {
        _maker = maker;
        _fields = [.. maker.Fields.Select(static field => field is null ? null : ComposedText.Of(field))];
        _label = settings.ClassField is { } label ? ComposedText.Of(label) : null;
        _senders = new(_fields.Append(_label).OfType<string>());
    }

    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        // Commands and the state of host applications share the filter, but come from no sensor.
        var parts = SparkplugTopic.Of(topic);
        if (parts is { Kind: "NCMD" or "DCMD" } || topic.StartsWith($"{SparkplugTopic.Start}STATE/", StringComparison.Ordinal))
        {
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
                return MessageOf(payload, faults) is { } data ? ReadMetrics(_senders.Of(parts), data, isBirth: false, faults) : [];
            default:
                faults.Add(string.Empty, static () => $"the topic is none of Sparkplug B; set 'filter' to {WholeFilter} with your group");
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
                + $"{SparkplugMessage.MostMetrics} metrics; check what the node sends");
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

    // The broker may send the last will of an earlier connection after the node has connected again.
    private void NoteDeath(SparkplugTopic topic, SparkplugMessage? death, PayloadFaults faults)
    {
        var sender = _senders.Of(topic);
        if (topic.Device is not null)
        {
            faults.Offline.Add(_maker.Devices.Of(topic.Data));
        }
        else if (death is null || sender.Session is null || (SparkplugSender.SessionOf(death) ?? sender.Session) == sender.Session)
        {
            faults.Offline.AddRange(_senders.OfNode(topic).Select(one => _maker.Devices.Of(one.Topic.Data)).Distinct());
        }
    }

    private List<TelemetrySamples> ReadBirth(SparkplugTopic topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        // Also a birth that cannot be read ends the aliases of the earlier one.
        var sender = _senders.Of(topic);
        foreach (var ended in topic.Device is null ? _senders.OfNode(topic) : [sender])
        {
            ended.Forget();
        }

        if (MessageOf(payload, faults) is not { } birth)
        {
            return [];
        }

        // A node has a birth even if only its devices have metrics.
        sender.Learn(birth);
        return topic.Device is null && birth.Metrics.TrueForAll(IsOfProtocol) && !sender.HasWanted
            ? []
            : ReadMetrics(sender, birth, isBirth: true, faults);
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
                faults.Add(string.Empty, () => UnknownAlias(sender, unknown));
                return [];
            }

            faults.Warn("unknown alias", UnknownAlias(sender, unknown));
        }

        // Data has only the metrics that have changed. If the birth lacked the fields, that was the fault.
        if (parts.Count == 0 && !isBirth && sender.IsBorn)
        {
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
        PayloadFaults faults)
    {
        var parts = new List<(Reading, SparkplugMetric)>();
        foreach (var (name, metric) in metrics)
        {
            if (name is not null && name == _label)
            {
                var text = metric.Text ?? (metric.ValuesOf(sender.TypeOf(name, metric)) is [var number] ? NameOf(metric, number) : null);
                sender.Label = metric.IsMissing || text is null ? null : ReceivedText.Key(text);
            }

            if (name is not null && Array.IndexOf(_fields, name) is >= 0 and var field)
            {
                parts.Add((PartOf(field, metric, sender.TypeOf(name, metric), faults), metric));
            }
        }

        return parts;
    }

    private static string? NameOf(SparkplugMetric metric, double number) => metric.Holder switch
    {
        SparkplugMetric.Holders.Boolean => number == 0 ? "false" : "true",
        _ => double.IsNaN(number) ? null : FormattableString.Invariant($"{number}"),
    };

    private Reading PartOf(int field, SparkplugMetric metric, SparkplugMetric.Types type, PayloadFaults faults)
    {
        var part = new Reading(_fields.Length);
        var values = metric.ValuesOf(type);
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
                + $"It is read as a negative number. If that is wrong, set 'filter' to {WholeFilter} and restart the node");
        }

        return part;
    }
}
