using System.Text.Json;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Finds the readings in a message that holds several, by <c>readingsIn</c> or <c>devicesIn</c>.</summary>
internal sealed class JsonBatch(string? readingsIn, string? devicesIn)
{
    /// <summary>The value of <c>devicesIn</c> for the message itself.</summary>
    public const string Whole = "$";

    private readonly JsonPath? _path = (readingsIn ?? devicesIn) is { } text and not Whole ? new(text) : null;

    /// <summary>The readings, each with its member's key if it has one; null if the message lacks the list or the object.</summary>
    public IEnumerable<(JsonElement Item, string? Key)>? ItemsOf(JsonElement root) =>
        (devicesIn == Whole ? root : _path?.Find(root)) switch
        {
            { ValueKind: JsonValueKind.Object } holder when devicesIn is not null => MembersOf(holder),
            { ValueKind: JsonValueKind.Object or JsonValueKind.Array } found when readingsIn is not null => Each(found, null),
            _ => null,
        };

    private static IEnumerable<(JsonElement, string?)> MembersOf(JsonElement holder) =>
        holder.EnumerateObject().SelectMany(static member => Each(member.Value, member.Name));

    private static IEnumerable<(JsonElement, string?)> Each(JsonElement found, string? key) =>
        found.ValueKind == JsonValueKind.Array ? found.EnumerateArray().Select(item => (item, key)) : [(found, key)];
}
