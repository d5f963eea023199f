using System.Buffers.Binary;
using System.Text.Json;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Tensors;

/// <summary>Reads and checks the header of a safetensors document.</summary>
internal static class HeaderReader
{
    /// <summary>The largest header. A tensor takes about 100 bytes of it.</summary>
    public const int MaxBytes = 16 << 20;

    /// <summary>The most tensors. Large language models have about a thousand.</summary>
    public const int MaxTensors = 100_000;

    /// <summary>The most characters of a tensor's name.</summary>
    public const int LongestName = 1000;

    /// <summary>The most dimensions of a tensor.</summary>
    public const int MaxRank = 32;

    /// <summary>The most values of a tensor. As float32, they fit an array of bytes.</summary>
    public const int MaxValues = 500_000_000;

    /// <summary>The most values of a tensor in a file that lists its frozen tensors. Their number fits an <see cref="int"/>.</summary>
    public const int MaxFrozenValues = 2_000_000_000;

    /// <summary>The size of the JSON that follows the prefix.</summary>
    /// <exception cref="PayloadException">No header has this size.</exception>
    public static int LengthOf(ReadOnlySpan<byte> prefix) =>
        BinaryPrimitives.ReadInt64LittleEndian(prefix) is >= 2 and <= MaxBytes and var length
            ? (int)length
            : throw new PayloadException($"it does not begin with the length of a header of at most {MaxBytes >> 20} MiB");

    /// <summary>Reads the JSON. The values of the tensors must follow each other without a gap.</summary>
    /// <exception cref="PayloadException">The header is not valid, or exceeds a limit.</exception>
    public static TensorHeader Read(ReadOnlyMemory<byte> json)
    {
        try
        {
            using var document = JsonDocument.Parse(json, new() { AllowDuplicateProperties = false });
            return Read(document.RootElement);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or FormatException or KeyNotFoundException)
        {
            throw new PayloadException("its header is not JSON that gives each tensor once, with dtype, shape and data_offsets", error);
        }
    }

    private static TensorHeader Read(JsonElement root)
    {
        if (root.GetPropertyCount() > MaxTensors + 1)
        {
            throw new PayloadException($"it has more than {MaxTensors} tensors");
        }

        // A frozen tensor is read only in pieces. The embedding of a language model can have more values than a trained tensor may.
        var metadata = MetadataOf(root);
        var maxValues = metadata.ContainsKey(TensorHeader.FrozenKey) ? MaxFrozenValues : MaxValues;
        List<TensorEntry> entries =
        [
            .. root.EnumerateObject()
                .Where(static member => !member.NameEquals(TensorHeader.MetadataKey))
                .Select(member => EntryOf(member.Name, member.Value, maxValues))
                .OrderBy(static entry => entry.Offset)
                .ThenBy(static entry => entry.Bytes),
        ];
        var end = 0L;
        foreach (var entry in entries)
        {
            end +=
                entry.Offset == end ? entry.Bytes : throw new PayloadException($"tensor '{entry.Name}' overlaps another, or follows a gap");
        }

        return new(entries, metadata);
    }

    private static Dictionary<string, string> MetadataOf(JsonElement root) =>
        root.TryGetProperty(TensorHeader.MetadataKey, out var texts) && texts.ValueKind != JsonValueKind.Null
            ? texts
                .EnumerateObject()
                .ToDictionary(static text => text.Name, static text => text.Value.GetString() ?? "", StringComparer.Ordinal)
            : new(StringComparer.Ordinal);

    private static TensorEntry EntryOf(string name, JsonElement tensor, int maxValues)
    {
        if (name.Length > LongestName)
        {
            throw new PayloadException($"a tensor's name has more than {LongestName} characters");
        }

        var word = tensor.GetProperty("dtype").GetString() ?? "";
        var type = TensorType.All.FirstOrDefault(known => known.Name == word)
            ?? throw new PayloadException(
                $"tensor '{name}' has the type '{Excerpt.Of(word)}'; "
                    + $"known are {string.Join(", ", TensorType.All.Select(known => known.Name))}"
            );
        var entry = new TensorEntry(name, type, ShapeOf(name, tensor.GetProperty("shape"), maxValues));
        var offsets = tensor.GetProperty("data_offsets");
        return offsets.GetArrayLength() == 2 && offsets[0].GetInt64() is >= 0 and var from && offsets[1].GetInt64() - entry.Bytes == from
            ? entry with
            {
                Offset = from,
            }
            : throw new PayloadException($"the data_offsets of tensor '{name}' do not fit its shape and type");
    }

    private static int[] ShapeOf(string name, JsonElement sizes, int maxValues)
    {
        int[] shape = [.. sizes.EnumerateArray().Take(MaxRank + 1).Select(static size => size.GetInt32())];

        // A size of 0 counts as 1 here, so that no product of the other sizes overflows.
        return
            shape.Length <= MaxRank
            && Array.TrueForAll(shape, static size => size >= 0)
            && shape.Aggregate(1.0, static (product, size) => product * Math.Max(1, size)) <= maxValues
            ? shape
            : throw new PayloadException(
                $"tensor '{name}' has a negative size, more than {MaxRank} dimensions or more than {maxValues} values"
            );
    }
}
