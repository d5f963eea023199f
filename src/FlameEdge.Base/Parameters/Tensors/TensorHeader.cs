using System.Buffers;
using System.Buffers.Binary;
using System.Text.Json;

namespace FlameEdge.Parameters.Tensors;

/// <summary>The header of a safetensors document: its length in 8 bytes, then JSON. The values of all tensors follow it.</summary>
/// <param name="Entries">The tensors, in the order of their values.</param>
/// <param name="Metadata">Texts by name.</param>
/// <seealso href="https://github.com/huggingface/safetensors#format">The format</seealso>
internal sealed record TensorHeader(IReadOnlyList<TensorEntry> Entries, IReadOnlyDictionary<string, string> Metadata)
{
    /// <summary>The size of the header's length.</summary>
    public const int PrefixBytes = sizeof(long);

    /// <summary>The header's key for the texts.</summary>
    public const string MetadataKey = "__metadata__";

    /// <summary>The key of a text that lists the tensors which the model's framework has frozen.</summary>
    public const string FrozenKey = "flameedge.frozen";

    /// <summary>The size of all values.</summary>
    public long DataBytes => Entries is [.., var last] ? last.Offset + last.Bytes : 0;

    /// <summary>Places tensors one after the other.</summary>
    public static TensorHeader Of(IEnumerable<TensorEntry> tensors, IReadOnlyDictionary<string, string>? metadata = null)
    {
        List<TensorEntry> placed = [];
        var offset = 0L;
        foreach (var tensor in tensors)
        {
            placed.Add(tensor with { Offset = offset });
            offset += tensor.Bytes;
        }

        return new(placed, metadata ?? new Dictionary<string, string>(StringComparer.Ordinal));
    }

    /// <summary>Places the widest types first. Libraries that map a file need each tensor to be aligned.</summary>
    public static TensorHeader Aligned(IEnumerable<TensorEntry> tensors, IReadOnlyDictionary<string, string>? metadata = null) =>
        Of(tensors.OrderByDescending(static tensor => tensor.Type.Size), metadata);

    /// <summary>The header with its length, padded to a multiple of 8 bytes.</summary>
    public byte[] ToBytes()
    {
        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json))
        {
            writer.WriteStartObject();
            WriteMetadata(writer);
            foreach (var entry in Entries)
            {
                Write(writer, entry);
            }

            writer.WriteEndObject();
        }

        var length = (json.WrittenCount + PrefixBytes - 1) / PrefixBytes * PrefixBytes;
        var bytes = new byte[PrefixBytes + length];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, length);
        bytes.AsSpan(PrefixBytes).Fill((byte)' ');
        json.WrittenSpan.CopyTo(bytes.AsSpan(PrefixBytes));
        return bytes;
    }

    private static void Write(Utf8JsonWriter writer, TensorEntry entry)
    {
        writer.WriteStartObject(entry.Name);
        writer.WriteString("dtype", entry.Type.Name);
        writer.WriteStartArray("shape");
        foreach (var size in entry.Shape)
        {
            writer.WriteNumberValue(size);
        }

        writer.WriteEndArray();
        writer.WriteStartArray("data_offsets");
        writer.WriteNumberValue(entry.Offset);
        writer.WriteNumberValue(entry.Offset + entry.Bytes);
        writer.WriteEndArray();
        writer.WriteEndObject();
    }

    private void WriteMetadata(Utf8JsonWriter writer)
    {
        if (Metadata.Count == 0)
        {
            return;
        }

        writer.WriteStartObject(MetadataKey);
        foreach (var (name, text) in Metadata)
        {
            writer.WriteString(name, text);
        }

        writer.WriteEndObject();
    }
}
