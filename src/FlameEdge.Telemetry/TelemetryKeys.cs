using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Reads the keys of a telemetry dataset. <see cref="TelemetryChecks"/> has the rules between them.</summary>
internal static class TelemetryKeys
{
    private const string SomeFields = """["temperature", "vibration.x"]""";
    private const string SomeTopics = """["plant/hall-1/#"]""";

    private static readonly string[] s_formats = ["json", "csv", "influx", "sparkplug", SampleFormats.Pictures, SampleFormats.Sound];
    private static readonly string[] s_keys =
    [
        .. TelemetryJson
            .Default.TelemetrySettings.Properties.Where(static key => key is { IsExtensionData: false, Get: not null })
            .Select(static key => key.Name),
    ];

    /// <summary>Reads an item of <c>telemetry</c>; null if it is no mapping. A key with a wrong value gets its default.</summary>
    public static TelemetrySettings? Read(FieldValue item)
    {
        if (item.Mapping(s_keys, "a mapping with name, filter, fields and window") is not { } fields)
        {
            return null;
        }

        var usual = new TelemetrySettings();
        var settings = new TelemetrySettings
        {
            Name = fields.Given("name")?.Quoted("a name such as presses") ?? usual.Name,
            Filter = fields.Given("filter")?.Quoted("a topic filter such as plant/+/state") ?? usual.Filter,
            Except = fields.Value("except")?.Texts(SomeTopics),
            Only = fields.Value("only")?.Texts(SomeTopics),
            Format = fields.Given("format")?.OneOf(s_formats) ?? usual.Format,
            Fields = fields.Given("fields")?.Texts(SomeFields) ?? [],
            States = fields.Value("states")?.Texts("""["water_leak"]"""),
            Topics = TopicsOf(fields.Given("topics")?.Mapping(null, """a mapping such as { "temperature": "home/+/temperature" }""")),
            Mixed = fields.Given("mixed")?.Flag() ?? false,
            OnlyChanges = fields.Given("onlyChanges")?.Flag() ?? false,
            Columns = fields.Given("columns")?.Texts(SomeFields) ?? [],
            TimeField = fields.Value("timeField")?.Quoted(),
            GivenTimeUnitSeconds = fields.Number(
                "timeUnitSeconds",
                static unit => unit is > 0 and <= 86_400,
                "above 0 and at most 86400, such as 0.001 for milliseconds"
            ),
            RateHz = fields.Value("rateHz")?.Number(0.0001, 1e6),
            DeviceLevels = [.. OneOrList(fields.Value("deviceLevel")).Select(static level => level.Whole(0, int.MaxValue)).OfType<int>()],
            DeviceFields = [.. OneOrList(fields.Value("deviceField")).Select(static field => field.Quoted()).OfType<string>()],
            DevicesIn = fields.Value("devicesIn")?.Quoted(),
            ReadingsIn = fields.Value("readingsIn")?.Quoted(),
            QualityField = fields.Value("qualityField")?.Quoted(),
            Decode = DecodingKeys.Read(fields.Value("decode")),
            Burst = BurstKeys.Read(fields.Value("burst")),
            Bins = fields.Value("bins")?.OneOf(SpectrumBins.Kinds),
            AccelerationUnit = fields.Value("accelerationUnit")?.OneOf(Velocity.AccelerationUnits),
            BearingOrders = fields.Value("bearingOrders")?.Texts("""["bpfo", "bpfi"]"""),
            Window = WindowOf(fields.Given("window")),
            Size = fields.Value("size") is { } size
                ? [.. OneOrList(size).Select(static side => side.Whole(1, MediaChecks.MaxSide) ?? 1)]
                : null,
            Bits = fields.Whole("bits", 8, 16),
            Bands =
            [
                .. fields.Given("bands")?.Items("a list such as [10, 50, 200]")?.Select(static one => one.Number()).OfType<double>() ?? [],
            ],
            Classes = fields.Given("classes")?.Texts("""["ok", "worn"]""") ?? [],
            Label = LabelOf(fields.Given("label")),
            Ahead = TimeOf(fields.Value("ahead")),
            Lags = fields.Given("lags")?.Texts("""["15m", "1h"]""", static lag => TimeOf(lag)) ?? [],
            Hold = TimeOf(fields.Value("hold")),
            Counters = fields.Given("counters")?.Texts("""["energy"]""") ?? [],
            OperatingPoint = fields.Value(OperatingFields.Key)?.Texts("""["rpm", "load"]"""),
            OfflineTopic = fields.Value("offlineTopic")?.Quoted("a topic filter such as +/status"),
            OfflineWhen = ReportKeys.Read(fields.Value("offlineWhen")),
            AlarmTopic = fields.Value("alarmTopic")?.Quoted("a topic filter such as plant/+/alarms/+"),
            Rebirth = fields.Given("rebirth")?.Flag() ?? false,
            MaximumRate = fields
                .Given("maximumRate")
                ?.Number(static rate => rate is > 0 and <= 10_000, "above 0 and at most 10000 messages a second")
                ?? usual.MaximumRate,
            MaxDevices = fields.Whole("maxDevices", 1, DeviceLimit.Largest),
        };
        settings.Features = FeaturesOf(fields.Given("features")) ?? settings.Features;
        settings.Reservoir = ReservoirOf(fields.Given("reservoir"), settings.IsRaw ? TelemetryChecks.MostRows(settings) : int.MaxValue);
        return settings;
    }

    private static List<string>? FeaturesOf(FieldValue? value) =>
        value?.Node is SpecScalar { Text: WindowSpec.Raw }
            ? [WindowSpec.Raw]
            : value?.Texts("""["mean", "std"]""", static one => one.OneOf([.. WindowSpec.Known, WindowSpec.Velocity, WindowSpec.Raw]));

    // A time stays as it is written, because stored readings are kept only for settings with the same text.
    private static string? TimeOf(FieldValue? value) =>
        value?.Node is SpecScalar { Text: var text } && NumberLabelRules.TimeOf(text) is not null ? text : value?.DurationText();

    /// <summary>The items of a list, or a single value as the only item.</summary>
    public static IReadOnlyList<FieldValue> OneOrList(FieldValue? value) =>
        value is not { } one ? []
        : one.Node is SpecSequence ? one.Items("a list") ?? []
        : [one];

    private static Dictionary<string, string> TopicsOf(Fields? topics)
    {
        var read = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var topic in topics?.Values ?? [])
        {
            read[topic.Key] = topic.Quoted("a topic filter such as home/+/temperature") ?? string.Empty;
        }

        return read;
    }

    private static TelemetryWindow WindowOf(FieldValue? value) =>
        value?.Mapping(["samples", "seconds", "step"], """a mapping such as { "samples": 256 }""") is not { } fields
            ? new()
            : new()
            {
                Samples = fields.Whole("samples", 1, WindowChecks.MaximumSamples),
                Seconds = fields.Number("seconds"),
                Step = fields.Number("step"),
            };

    private static TelemetryLabel LabelOf(FieldValue? value)
    {
        string[] keys = ["topic", "field", "fields", "unit", "units", "mean", "deviation", "rules", "otherwise"];
        return value?.Mapping(keys, """a mapping such as { "field": "status" }""") is not { } fields
            ? new()
            : new()
            {
                Topic = fields.Value("topic")?.Quoted("a topic filter such as plant/+/label"),
                Field = fields.Value("field")?.Quoted(),
                Fields = fields.Given("fields")?.Texts(SomeFields) ?? [],
                Unit = fields.Value("unit")?.Quoted(),
                Units = fields.Given("units")?.Texts("""["kW", "bar"]""") ?? [],
                Mean = fields.Number("mean"),
                Deviation = fields.Number("deviation"),
                Rules = [.. fields.Given("rules")?.Items("a list of rules")?.Select(RuleOf) ?? []],
                Otherwise = fields.Value("otherwise")?.Quoted(),
            };
    }

    private static TelemetryRule RuleOf(FieldValue value) =>
        value.Mapping(["field", "above", "below", "class"], """a rule such as { "field": "oil", "above": 80, "class": "hot" }""")
            is not { } fields
            ? new()
            : new()
            {
                Field = fields.Given("field")?.Quoted() ?? string.Empty,
                Above = fields.Number("above"),
                Below = fields.Number("below"),
                Class = fields.Given("class")?.Quoted() ?? string.Empty,
            };

    private static TelemetryReservoirSettings ReservoirOf(FieldValue? value, int mostRows)
    {
        var usual = new TelemetryReservoirSettings();
        usual.Capacity = Math.Clamp(mostRows, 1, usual.Capacity);
        return value?.Mapping(["capacity", "balanced", "least", "seed"], """a mapping such as { "capacity": 5000 }""") is not { } fields
            ? usual
            : new()
            {
                Capacity = fields.Given("capacity")?.Whole(1, 100_000) ?? usual.Capacity,
                Balanced = fields.Given("balanced")?.Flag() ?? false,
                Least = fields.Given("least")?.Whole(1, 100_000) ?? usual.Least,
                Seed = fields.Given("seed")?.Whole(0UL, ulong.MaxValue) ?? usual.Seed,
            };
    }
}
