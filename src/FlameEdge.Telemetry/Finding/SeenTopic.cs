using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Finding.Signals;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The readings of a topic's usual form. A burst is one reading, however it is packed.</summary>
internal sealed class SeenTopic
{
    // A larger message without samples is a document, such as a list of devices.
    private const int LargestWithoutSamples = 64 << 10;

    private readonly SeenBursts? _bursts;
    private readonly PackedSamples _packed;

    /// <param name="now">Seconds since the survey's start.</param>
    public SeenTopic(SurveyedTopic topic, MessageShape shape, double now)
    {
        var levels = topic.Name.Split('/');
        var all = topic.Messages.Select(message => (Message: message, Seen: Read(levels, message, shape))).ToList();
        var usual = all.GroupBy(static one => (one.Seen.Form, Columns: one.Seen.Form == "csv" ? one.Seen.Readings[0].Count : 0))
            .OrderBy(static form => form.Count())
            .Last();
        _bursts =
            usual.All(static one => one.Seen.Readings.Count == 1) && usual.Key.Form is "json" or SeenMessage.Binary
                ? SeenBursts.Of(topic, [.. usual.Select(static one => new SeenPart(one.Message, one.Seen.Readings[0]))], now)
                : null;
        var readings = _bursts switch
        {
            null => [.. usual.SelectMany(static one => one.Seen.Readings).TakeLast(SeenValue.MaxCount)],
            { Whole: [] } => [],
            _ => _bursts.Readings(),
        };
        _packed = new(shape.Rule, readings);
        Advice =
        [
            .. _packed.Unknown.Select(one =>
                (one.Key, PackedSamples.Advice(topic.Name, one.Key, one.Value.Decode, KeysOf(one.Value.Decode, one.Value.Samples)))
            ),
        ];
        Seen = (usual.Key.Form, _bursts) switch
        {
            (SeenMessage.Binary, _) when _packed.Decode.Count > 0 => new("json", readings) { FewestReadings = 1 },
            (SeenMessage.Binary, _) when shape.Rule?.Samples is null || _bursts is not { Whole: [] } => new(SeenMessage.Binary, []),
            (_, { Whole: [] }) => new(SeenBursts.NotWhole, []),
            var (form, _) => new(form, readings) { FewestReadings = usual.Min(static one => one.Seen.FewestReadings) },
        };
    }

    /// <summary>The readings; none if the topic cannot be read.</summary>
    public SeenMessage Seen { get; }

    /// <summary>For each field with bytes that are not read, how to read them.</summary>
    public List<(string Field, string Text)> Advice { get; }

    /// <summary>The source of these readings, with what it needs to join and unpack them.</summary>
    public SensorSource Completed(SensorSource source)
    {
        // The rate of samples that are not read is no measurement.
        var layout = _packed.Unknown.Count > 0 ? source.Fields.FindAll(SignalNames.IsLayout) : [];
        return source with
        {
            Parts = _bursts?.Keys,
            Decode = _packed.Decode,
            Fields = [.. source.Fields.Except(layout)],
            Others =
            [
                .. _packed.Unknown.Keys.Select(static name => new LeftOut(name, PackedSamples.Unread)),
                .. source.Others,
                .. layout.Select(static field => new LeftOut(field.Name, FieldKinds.Settings)),
                .. _bursts?.OwnFields.Select(static name => new LeftOut(name, SeenBursts.OfParts)) ?? [],
            ],
        };
    }

    private static SeenMessage Read(string[] levels, SurveyedMessage message, MessageShape shape)
    {
        var payload = message.Payload.Span;
        var seen = shape.Rule?.Samples is null ? SeenMessage.Of(levels, payload, shape) : new(SeenMessage.Binary, []);
        if (seen.Form == SeenMessage.Binary)
        {
            List<SeenValue> bytes = [PackedSamples.OfMessage(payload)];
            return new(seen.Form, [bytes]);
        }

        var hasSamples =
            seen.Readings.Count >= SeenValue.MaxCount - 1 || seen.Readings.Exists(static one => one.Exists(SeenPart.IsCarrier));
        return payload.Length <= LargestWithoutSamples || hasSamples
            ? seen
            : new($"larger than {LargestWithoutSamples >> 10} KiB, without samples", []);
    }

    private JsonObject KeysOf(JsonObject decode, int samples)
    {
        JsonObject keys = [];
        if (_bursts is not null)
        {
            keys["burst"] = SignalSettings.ToJson(_bursts.Keys);
        }

        keys["window"] = new JsonObject { ["samples"] = Math.Min(samples, WindowChecks.MaximumSamples) };
        keys["features"] = new JsonArray([.. RawFeatures.Fewest(decode.Count).Select(static name => (JsonNode)name)]);
        return keys;
    }
}
