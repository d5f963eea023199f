using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Reads Sparkplug B: data, the births that explain its aliases, and deaths. A field is the name of a metric.</summary>
internal sealed class SparkplugPayload : IPayloadFormat
{
    private const string WholeFilter = "spBv1.0/GROUP/#";
    private readonly SampleMaker _maker;
    private readonly string?[] _fields;
    private readonly string? _label;
    private readonly BirthCheck _births;

    public SparkplugPayload(TelemetrySettings settings, SampleMaker maker)
    {
        _maker = maker;
        _fields = [.. maker.Fields.Select(static field => field is null ? null : ComposedText.Of(field))];
        _label = settings.ClassField is { } label ? ComposedText.Of(label) : null;
        Senders = new(_fields.OfType<string>(), _label);
        _births = new(settings, Senders);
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
                return MessageOf(payload, faults) is { } data
                    ? ReadMetrics(_births.SenderOf(parts, data, faults), data, isBirth: false, faults)
                    : [];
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

    private void NoteDeath(SparkplugTopic topic, SparkplugMessage? death, PayloadFaults faults)
    {
        if (topic.Device is not null)
        {
            _births.Count(topic, death);
        }
        else if (!Senders.SessionOf(topic).TryEnd(death))
        {
            return;
        }

        List<SparkplugSender> ended = topic.Device is null ? [.. Senders.OfNode(topic)] : [Senders.Of(topic)];
        ended.ForEach(static sender => sender.Need = BirthNeed.None);
        faults.Offline.AddRange(ended.Select(one => _maker.Devices.Of(one.Topic.Data)).Distinct(StringComparer.Ordinal));
    }

    private List<TelemetrySamples> ReadBirth(SparkplugTopic topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        // Even an unreadable birth invalidates the aliases of the earlier birth.
        var sender = Senders.Of(topic);
        foreach (var ended in topic.Device is null ? Senders.OfNode(topic) : [sender])
        {
            ended.Forget();
            ended.Need = BirthNeed.None;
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
            _births.Count(topic, birth);
        }

        // A node has a birth even if only its devices have metrics.
        sender.Learn(birth);
        sender.BreaksAtBirth = Senders.SessionOf(topic).Breaks;
        if (topic.Device is null && birth.Metrics.TrueForAll(IsOfProtocol) && !sender.HasWanted)
        {
            faults.Reason = DropReason.OtherMetrics;
            return [];
        }

        return ReadMetrics(sender, birth, isBirth: true, faults);
    }

    private static bool IsOfProtocol(SparkplugMetric metric) => metric.Name?.Split('/')[0] is "bdSeq" or "Node Control" or "Properties";

    private List<TelemetrySamples> ReadMetrics(SparkplugSender sender, SparkplugMessage message, bool isBirth, PayloadFaults faults)
    {
        var metrics = sender.Named(message.Metrics).ToList();
        var parts = PartsOf(sender, metrics.Where(static named => !named.Metric.IsHistorical), TimeOf, faults);
        var history = HistoryOf(sender, metrics.FindAll(static named => named.Metric.IsHistorical), TimeOf, faults);
        sender.HasSentWanted |= parts.Count + history.Count > 0;
        var unknown = metrics.Select(static named => named.Metric).FirstOrDefault(sender.IsUnknown);
        if (unknown is not null && NoteUnread(sender, unknown, faults) is var why && parts.Count + history.Count == 0)
        {
            faults.Reason = DropReason.UnknownAlias;
            faults.Add(string.Empty, () => why);
            return [];
        }

        var breaks = Senders.SessionOf(sender.Topic).Breaks;
        sender.BreaksAtValue = parts.Count > 0 ? breaks : sender.BreaksAtValue;
        faults.HoldsValues = !isBirth && unknown is null && sender.BreaksAtValue == breaks;

        // A data message has only the metrics that changed. If the birth lacked the fields, the fault was reported for the birth.
        var isUnchanged = parts.Count == 0 && (history.Count > 0 || (!isBirth && (sender.IsBorn || sender.HasSentWanted)));
        if (isUnchanged && (sender.HasWanted || sender.HasSentWanted))
        {
            faults.Reason = DropReason.OtherMetrics;
        }

        List<Reading> readings = parts.Count > 0 ? parts : [new(_fields.Length)];
        var samples = isUnchanged ? [] : _maker.MakeOfParts(sender.Topic.Data, readings, () => NumbersIn(sender, metrics), faults);
        if (!isBirth && samples.Count + faults.WithoutSamples.Count == 0)
        {
            faults.WithoutSamples.Add((_maker.Devices.Of(sender.Topic.Data), default));
        }

        samples.AddRange(history);
        return samples;

        // In a birth, a metric's own time is that of its last change, which may be days ago.
        ulong TimeOf(SparkplugMetric metric) => (isBirth && !metric.IsHistorical) || metric.Time == 0 ? message.Time : metric.Time;
    }

    private string NoteUnread(SparkplugSender sender, SparkplugMetric metric, PayloadFaults faults)
    {
        var why =
            $"{ReceivedText.QuoteWhole(sender.Topic.Name)} sends the alias {metric.Alias}, and is unread until its next birth. "
            + $"{_births.Remedy}. 'filter' must include births, as {WholeFilter} does";
        sender.Raise(BirthNeed.Unread);
        faults.Warn($"unread {sender.Topic.NodeName}", why);
        return why;
    }

    // Historical metrics change neither the sender's class nor its states, and one without a value is no gap of the present.
    private List<TelemetrySamples> HistoryOf(
        SparkplugSender sender,
        List<(string? Name, SparkplugMetric Metric)> metrics,
        Func<SparkplugMetric, ulong> timeOf,
        PayloadFaults faults
    )
    {
        if (metrics.Count == 0)
        {
            return [];
        }

        var own = new PayloadFaults();
        var present = sender.Label;
        var parts = PartsOf(sender, metrics.Where(named => !_maker.States.Has(Array.IndexOf(_fields, named.Name))), timeOf, own);
        sender.Label = present;
        var samples = _maker.MakeOfParts(sender.Topic.Data, parts, () => NumbersIn(sender, metrics), own);
        faults.Warnings.AddRange(own.Warnings);
        foreach (var (_, _, why) in own.All.Where(static fault => fault.Field.Length == 0))
        {
            faults.Warn("long history", why);
        }

        return samples.ConvertAll(static one => one with { IsHistorical = true });
    }

    private static IEnumerable<string> NumbersIn(SparkplugSender sender, List<(string? Name, SparkplugMetric Metric)> metrics) =>
        from named in metrics
        where named.Name is not null && named.Metric.ValuesOf(sender.TypeOf(named.Name, named.Metric)) is not null
        select named.Name;

    private List<Reading> PartsOf(
        SparkplugSender sender,
        IEnumerable<(string? Name, SparkplugMetric Metric)> metrics,
        Func<SparkplugMetric, ulong> timeOf,
        PayloadFaults faults
    )
    {
        var parts = new List<Reading>();
        foreach (var (name, metric) in metrics)
        {
            if (name is not null && name == _label)
            {
                sender.Label = TextOf(metric, sender.TypeOf(name, metric)) is { } text ? ReceivedText.Key(text) : null;
            }

            if (name is not null && Array.IndexOf(_fields, name) is >= 0 and var field)
            {
                var part = PartOf(field, metric, sender.TypeOf(name, metric), faults);
                part.Time = timeOf(metric) is > 0 and var time ? ReadingValue.TimeOf(time) : null;
                parts.Add(part);
            }
        }

        parts.ForEach(part => part.Label = sender.Label);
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
