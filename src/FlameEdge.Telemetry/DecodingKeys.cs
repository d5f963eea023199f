using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Reads and checks a dataset's key <c>decode</c>.</summary>
internal static class DecodingKeys
{
    /// <summary>The process data of IO-Link have at most 32 bytes; this is twice as much.</summary>
    public const int MaxBits = 512;

    /// <summary>The most bits of one value.</summary>
    public const int WidestValue = 64;

    public const int RegisterBits = 16;

    private const int MaxRegisters = WidestValue / RegisterBits;
    private const int MaxMissing = 16;
    private const string Example = """{ "hex": true, "bits": [2, 15], "scale": 0.1 }""";

    /// <summary>Reads the key; null if it is absent.</summary>
    public static Dictionary<string, TelemetryDecoding>? Read(FieldValue? value) =>
        value
            ?.Mapping(null, $$"""a mapping such as { "level": {{Example}} }""")
            ?.Values.ToDictionary(static field => field.Key, DecodingOf, StringComparer.Ordinal);

    /// <summary>The rules between the keys.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Checks(TelemetrySettings settings)
    {
        yield return ("decode", settings.Decode is null || settings.Format == "json", "it needs the format json; remove this key");
        foreach (var (field, one) in settings.Decode ?? [])
        {
            var key = $"decode.{field}";
            var width = one.Bits is [var low, var high] ? Math.Abs(high - low) + 1 : (int?)null;
            var registers = one.From.Count > 1 ? one.From.Count * RegisterBits : (int?)null;
            yield return (key, settings.ReadFields.Contains(field), "it must be one of the fields or states");
            yield return (
                $"{key}.from",
                one.From.Count <= (settings.Topics.ContainsKey(field) ? 1 : MaxRegisters) && one.From.TrueForAll(TelemetryChecks.IsName),
                $"name a path, or up to {MaxRegisters} registers of one message"
            );
            yield return (
                $"{key}.bits",
                one.Bits is [] || (width <= WidestValue && one.Bits.Max() < (registers ?? (one.Hex ? int.MaxValue : WidestValue))),
                $"name the lowest and the highest of at most {WidestValue} bits that the message has, such as [2, 15]"
            );
            yield return ($"{key}.type", one.Type != "float" || (width ?? registers) is null or 32 or 64, "a float has 32 or 64 bits");
            yield return ($"{key}.missing", one.Missing.Count <= MaxMissing, $"name at most {MaxMissing} numbers");
            yield return (
                $"{key}.samples",
                one.Samples is null
                    ? one is { Axes: null, Axis: null }
                    : one is { From.Count: <= 1, Bits: [], Type: "unsigned" }
                        && settings.Fields.Contains(field)
                        && !settings.Topics.ContainsKey(field),
                "'axes' and 'axis' need it. It is for one of the 'fields' on the filter's topics, without 'bits', 'type' and registers"
            );
            yield return (
                $"{key}.axis",
                one.Axis is { } axis ? axis < (one.Axes ?? 1) : one.Axes is null or 1,
                "name the field's place among the 'axes'; the first is 0"
            );
        }

        yield return (
            "decode",
            !SampleBytes.AreWholeMessages(settings) || HasOnlyBytes(settings),
            $"a message of bytes has no other values. Read each field from \"{SampleBytes.Whole}\" or from a topic of its own, "
                + "and remove the keys that name a field of the message, such as 'timeField'"
        );
    }

    private static bool HasOnlyBytes(TelemetrySettings settings) =>
        settings is { TimeField: null, ClassField: null, DeviceFields: [], ReadingsIn: null, QualityField: null }
        && settings.ReadFields.All(field =>
            settings.Topics.ContainsKey(field) || SampleBytes.IsOfWholeMessage(settings.Decode?.GetValueOrDefault(field))
        );

    private static TelemetryDecoding DecodingOf(FieldValue value)
    {
        var usual = new TelemetryDecoding();
        string[] keys = ["from", "samples", "axes", "axis", "hex", "bits", "type", "missing", "scale", "offset"];
        if (value.Mapping(keys, $"a mapping such as {Example}") is not { } fields)
        {
            return usual;
        }

        var bits = fields.Given("bits")?.Items("a list such as [2, 15]") ?? [];
        return new()
        {
            From = [.. TelemetryKeys.OneOrList(fields.Value("from")).Select(static path => path.Quoted()).OfType<string>()],
            Samples = fields.Value("samples")?.OneOf(SampleBytes.Types),
            Axes = fields.Whole("axes", 1, TelemetryChecks.MaximumFields),
            Axis = fields.Whole("axis", 0, TelemetryChecks.MaximumFields - 1),
            Hex = fields.Given("hex")?.Flag() ?? false,
            Bits = [.. bits.Select(static bit => bit.Whole(0, MaxBits - 1)).OfType<int>()],
            Type = fields.Given("type")?.OneOf(["unsigned", "signed", "float"]) ?? usual.Type,
            Missing = [.. TelemetryKeys.OneOrList(fields.Value("missing")).Select(static one => one.Number()).OfType<double>()],
            Scale = fields.Given("scale")?.Number(static scale => scale != 0, "a number other than 0") ?? usual.Scale,
            Offset = fields.Given("offset")?.Number() ?? 0,
        };
    }
}
