using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>
/// Writes the counts of <see cref="NumberBins"/> as pairs of index and count, without zeros. A worker's few rows fill little of the table,
/// which is sent every round.
/// </summary>
internal sealed class BinCountsJson : JsonConverter<ConfusionMatrix>
{
    private const int Places = NumberBins.Count * NumberBins.Count;

    /// <inheritdoc/>
    public override ConfusionMatrix Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var json = JsonElement.ParseValue(ref reader);
        if (json.ValueKind != JsonValueKind.Array || json.GetArrayLength() > 2 * Places || json.GetArrayLength() % 2 != 0)
        {
            throw new JsonException("the counts must be pairs of a position and a count.");
        }

        var counts = new long[Places];
        foreach (var pair in json.EnumerateArray().Chunk(2))
        {
            if (
                pair[0].ValueKind != JsonValueKind.Number
                || !pair[0].TryGetInt32(out var place)
                || place is < 0 or >= Places
                || pair[1].ValueKind != JsonValueKind.Number
                || !pair[1].TryGetInt64(out counts[place])
            )
            {
                throw new JsonException("a place or a count is not possible.");
            }
        }

        try
        {
            return ConfusionMatrix.Of(counts);
        }
        catch (ArgumentException error)
        {
            throw new JsonException(error.Message, error);
        }
    }

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, ConfusionMatrix value, JsonSerializerOptions options)
    {
        writer.WriteStartArray();
        for (var place = 0; place < Places; place++)
        {
            if (value[place / NumberBins.Count, place % NumberBins.Count] is > 0 and var count)
            {
                writer.WriteNumberValue(place);
                writer.WriteNumberValue(count);
            }
        }

        writer.WriteEndArray();
    }
}
