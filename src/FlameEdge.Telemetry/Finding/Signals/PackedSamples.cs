using System.IO.Hashing;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>The bytes in a sender's messages that may be samples. They are read if a profile or the messages name type and axes.</summary>
internal sealed class PackedSamples
{
    /// <summary>The reason for leaving out bytes whose type and axes are unknown.</summary>
    public const string Unread = "packed samples; 'decode' can read them";

    /// <summary>Fewer bytes may be a key, or a frame of LoRaWAN.</summary>
    public const int LeastBytes = 256;

    // The parts of a burst may be smaller. An id or a hash is smaller still.
    private const int LeastPartBytes = 66;
    private const int UsualAxes = 3;
    private const string UsualType = "int16";

    private static readonly HashSet<string> s_typeKeys = Words.Set("encoding dtype type format");
    private static readonly HashSet<string> s_axesKeys = Words.Set("axes channels");
    private static readonly Dictionary<string, string> s_types = TypeNames();

    /// <summary>Replaces the bytes in the readings with their samples, or removes them.</summary>
    public PackedSamples(ProductRule? rule, List<List<SeenValue>> readings)
    {
        var packed = readings.SelectMany(static reading => reading).Where(static value => value.Bytes > 0);
        foreach (
            var same in packed.GroupBy(static value => value.Name, StringComparer.Ordinal).Take(TelemetryChecks.MaximumFields).ToList()
        )
        {
            var last = same.Last();
            var beside = readings.FindLast(reading => reading.Contains(last)) ?? [];
            var type = rule?.Samples ?? TypeIn(beside);
            var axes = rule?.Axes ?? AxesIn(beside, last.Name);
            if (type is not null && axes is { } count && last.Bytes % (count * SampleBytes.WidthOf(type)) == 0)
            {
                Unpack(readings, last, type, count);
            }
            else if (last.Bytes >= LeastBytes && (same.Count() == 1 || same.Any(value => value.Text != last.Text)))
            {
                readings.ForEach(reading => reading.RemoveAll(value => value.Name == last.Name));
                var width = SampleBytes.WidthOf(type ??= UsualType);
                var guess = axes ?? (last.Bytes % (UsualAxes * width) == 0 ? UsualAxes : 1);
                Unknown[last.Name] = (DecodingOf(last, type, guess), last.Bytes / (guess * width));
            }
        }
    }

    /// <summary>The entries of <c>decode</c> for the samples that can be read.</summary>
    public JsonObject Decode { get; } = [];

    /// <summary>The fields that cannot be read, each with a guess of <c>decode</c>, and the samples that this would give.</summary>
    public Dictionary<string, (JsonObject Decode, int Samples)> Unknown { get; } = new(StringComparer.Ordinal);

    /// <summary>The value of a message that is only bytes.</summary>
    public static SeenValue OfMessage(ReadOnlySpan<byte> bytes) => ValueOf(SampleBytes.Whole, bytes);

    /// <summary>The value of a long text of base64 or hexadecimal digits; null for another value, and for a picture or a clip.</summary>
    public static SeenValue? Of(string name, JsonElement element)
    {
        if (
            element.ValueKind != JsonValueKind.String
            || element.GetString() is not { Length: >= LeastPartBytes } text
            || text.Contains(' ', StringComparison.Ordinal)
        )
        {
            return null;
        }

        var isHex = PackedText.IsHex(text);
        return PackedText.BytesOf(text, isHex) is { Length: >= LeastPartBytes } bytes && MediaSigns.OfFile(bytes) is null
            ? ValueOf(name, bytes) with
            {
                IsHexBytes = isHex,
            }
            : null;
    }

    /// <summary>Tells the user how to read an entry of <see cref="Unknown"/>.</summary>
    /// <param name="more">The other keys that the dataset needs.</param>
    public static string Advice(string topic, string field, JsonObject decode, JsonObject more)
    {
        more["fields"] = new JsonArray([.. decode.Select(static entry => (JsonNode)entry.Key)]);
        more["decode"] = decode.DeepClone();
        var what = field == SampleBytes.Whole ? $"The messages on {topic} are bytes" : $"'{field}' on {topic} holds bytes";
        return $"{what}, which are not watched. If they are samples, take their type and axes from the sensor's manual, "
            + $"and add a dataset with keys such as {more.ToJsonString()[1..^1]}.";
    }

    // The text only shows whether the bytes change.
    private static SeenValue ValueOf(string name, ReadOnlySpan<byte> bytes) =>
        new(name, $"bytes with the hash {XxHash3.HashToUInt64(bytes):x}", null) { Bytes = bytes.Length };

    private void Unpack(List<List<SeenValue>> readings, SeenValue last, string type, int axes)
    {
        var decode = DecodingOf(last, type, axes);
        foreach (var (name, entry) in decode)
        {
            Decode[name] = entry?.DeepClone();
        }

        foreach (var reading in readings)
        {
            var samples = reading.Find(value => value.Name == last.Name).Bytes / (axes * SampleBytes.WidthOf(type));
            reading.RemoveAll(value => value.Name == last.Name);
            reading.AddRange(
                samples == 0
                    ? []
                    : decode.Select(entry => new SeenValue(entry.Key, string.Empty, 0.5) { Samples = samples, CrossesZero = true })
            );
        }
    }

    private static JsonObject DecodingOf(SeenValue packed, string type, int axes)
    {
        var isWhole = packed.Name == SampleBytes.Whole;
        JsonObject decode = [];
        for (var axis = 0; axis < axes; axis++)
        {
            var own = axes <= UsualAxes ? $"{(char)('x' + axis)}" : $"{axis}";
            var name =
                isWhole ? own
                : axes == 1 ? packed.Name
                : $"{packed.Name}.{own}";
            (string Key, JsonNode? Value)[] keys =
            [
                ("from", name == packed.Name ? null : packed.Name),
                ("samples", type),
                ("axes", axes > 1 ? axes : null),
                ("axis", axes > 1 ? axis : null),
                ("hex", packed.IsHexBytes ? true : null),
            ];
            decode[name] = new JsonObject(
                keys.Where(static key => key.Value is not null).Select(static key => KeyValuePair.Create(key.Key, key.Value))
            );
        }

        return decode;
    }

    private static string? TypeIn(List<SeenValue> reading) =>
        reading
            .Where(static value => Words.Of(value.Name) is [.., var last] && s_typeKeys.Contains(last))
            .Select(static value => s_types.GetValueOrDefault(string.Concat(value.Text.Where(static letter => letter is not ('_' or '-')))))
            .FirstOrDefault(static type => type is not null);

    private static int? AxesIn(List<SeenValue> reading, string name) =>
        Words.Of(name) is [.., "x" or "y" or "z" or "X" or "Y" or "Z"]
            ? 1
            : reading
                .Where(static value => Words.Of(value.Name) is [.., var last] && s_axesKeys.Contains(last))
                .Select(static value => value.Text.Equals("xyz", StringComparison.OrdinalIgnoreCase) ? UsualAxes : value.Number)
                .Where(static count => count is >= 1 and <= JsonValues.MaxPlaces && double.IsInteger(count.Value))
                .Select(static count => (int?)count)
                .FirstOrDefault();

    // Each type as C, Rust, sound programs and NumPy write it: int16le, i16, s16le and <i2.
    private static Dictionary<string, string> TypeNames()
    {
        Dictionary<string, string> names = new(StringComparer.OrdinalIgnoreCase);
        foreach (var type in SampleBytes.Types)
        {
            var width = SampleBytes.WidthOf(type);
            var isBig = type.EndsWith(SampleBytes.BigEndian, StringComparison.Ordinal);
            var end = isBig ? SampleBytes.BigEndian : string.Empty;
            names[$"{(isBig ? '>' : '<')}{type[0]}{width}"] = type;
            foreach (var name in new[] { type, $"{type[0]}{8 * width}{end}", $"{(type[0] == 'i' ? 's' : type[0])}{8 * width}{end}" })
            {
                names[name] = names[isBig ? name : $"{name}le"] = type;
            }
        }

        return names;
    }
}
