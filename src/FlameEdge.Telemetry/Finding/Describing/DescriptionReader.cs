using System.Text;
using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Recognises the messages in which senders describe their values, and reads them.</summary>
internal static class DescriptionReader
{
    /// <summary>A larger description is not read. The metadata of a connector list all tags of all its controllers.</summary>
    public const int LargestBytes = 4 << 20;

    private const int MaxDepth = 16;
    private const int LongestAttribute = 1024;

    /// <summary>The descriptions in a message; null for any other message. A description that is broken or empty gives none.</summary>
    /// <param name="most">The maximum number of descriptions to read.</param>
    /// <param name="problem">Why the description or a part of it is not read; null if nothing is missing.</param>
    public static List<FieldDescription>? Read(string topic, ReadOnlySpan<byte> payload, int most, out string? problem)
    {
        problem = null;
        var end = topic.LastIndexOf('/');
        var (owner, last) = (topic[..Math.Max(0, end)], topic[(end + 1)..]);
        var isAttribute = TopicAttributes.IsOne(last);
        var read = isAttribute ? null : ReaderOf(topic, owner, last, payload);
        if (!isAttribute && read is null)
        {
            return null;
        }

        var largest = isAttribute ? LongestAttribute : LargestBytes;
        if (payload.IsEmpty || payload.Length > largest)
        {
            problem = payload.IsEmpty ? null : $"it is larger than {(isAttribute ? $"{largest} bytes" : $"{largest >> 20} MB")}";
            return [];
        }

        try
        {
            var all = read is null ? TopicAttributes.Of(owner, last, TextOf(payload)) : read(ObjectOf(payload));
            var found = all.Take(most).ToLookup(IsUsable);
            problem = found[false].Any() ? "it names a topic or a field that is empty or too long" : null;
            return [.. found[true].Select(static one => one with { Path = ShortPath(one.Path) })];
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException or TimeoutException)
        {
            // Other programs have topics named config too.
            var isOther = last == "config" && payload[0] != '{' && !topic.StartsWith("homeassistant/", StringComparison.Ordinal);
            problem = isOther ? null : $"it is broken, or has more than {MaxDepth} levels";
            return [];
        }
    }

    /// <summary>A path as the search names it: without a key such as <c>value</c> at its end.</summary>
    public static string ShortPath(string path) =>
        path.LastIndexOf('.') is var dot && JsonItem.IsValueKey(path[(dot + 1)..]) ? path[..Math.Max(0, dot)] : path;

    private static Func<JsonElement?, IEnumerable<FieldDescription>>? ReaderOf(
        string topic,
        string owner,
        string last,
        ReadOnlySpan<byte> payload
    ) =>
        last switch
        {
            "config" when owner.Split('/') is { Length: >= 3 } levels => json => HomeAssistantDiscovery.Read(ComponentOf(levels), json),
            "$description" => json => TopicAttributes.OfHomie(owner, json),
            _ when topic.StartsWith("ie/m/j/", StringComparison.Ordinal) => PlantMetadata.OfSiemens,
            _ when payload.IndexOf("\"ua-metadata\""u8) >= 0 => PlantMetadata.OfOpcUa,
            _ => null,
        };

    // The prefix may have several levels, and a node may stand between the component and the entity.
    private static string ComponentOf(string[] levels) =>
        levels[^3] is "sensor" or "binary_sensor" or "device" or "switch" or "number" or "select" ? levels[^3] : levels[^2];

    private static JsonElement ObjectOf(ReadOnlySpan<byte> payload) =>
        JsonElement.Parse(payload, new() { MaxDepth = MaxDepth }) is { ValueKind: JsonValueKind.Object } json
            ? json
            : throw new JsonException("A description must be an object.");

    private static string TextOf(ReadOnlySpan<byte> payload) =>
        payload is [(byte)'"', .., (byte)'"'] ? JsonElement.Parse(payload).ToString() : Encoding.UTF8.GetString(payload);

    private static bool IsUsable(FieldDescription one) =>
        one is { Subject.Length: > 0 and <= TopicFilter.MaxLength, Path.Length: <= TelemetryChecks.LongestName }
        && !(one.Offline?.Others ?? [])
            .Append(one.Offline)
            .Any(static report => report is { Topic.Length: > TopicFilter.MaxLength } or { Field.Length: > TelemetryChecks.LongestName });
}
