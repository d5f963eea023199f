using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>Reads an object with the keys 1, 2, 3… or 0, 1, 2… as a list.</summary>
internal static class NumberedKeys
{
    /// <summary>The items of a list, or the members of such an object by their numbers; empty for any other value.</summary>
    /// <remarks>The item for a number that is left out has the kind <see cref="JsonValueKind.Undefined"/>. At most half are.</remarks>
    public static IEnumerable<JsonElement> ItemsOf(JsonElement holder) =>
        holder.ValueKind switch
        {
            JsonValueKind.Array => holder.EnumerateArray(),
            JsonValueKind.Object => MembersOf(holder),
            _ => [],
        };

    private static JsonElement[] MembersOf(JsonElement holder)
    {
        var (lowest, highest) = (int.MaxValue, -1);
        foreach (var member in holder.EnumerateObject())
        {
            if (NumberOf(member) is not { } number)
            {
                return [];
            }

            (lowest, highest) = (Math.Min(lowest, number), Math.Max(highest, number));
        }

        if (lowest > 1 || highest - lowest >= 2L * holder.GetPropertyCount())
        {
            return [];
        }

        // A sender that sorts its keys as texts writes 10 before 2.
        var items = new JsonElement[highest - lowest + 1];
        foreach (var member in holder.EnumerateObject())
        {
            items[NumberOf(member).GetValueOrDefault() - lowest] = member.Value;
        }

        return items;
    }

    private static int? NumberOf(JsonProperty member) =>
        int.TryParse(JsonMarshal.GetRawUtf8PropertyName(member), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
