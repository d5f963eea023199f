using System.Buffers;
using System.Text;
using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Converts a configuration value back to text. A value that has been read gets its plain spelling, such as <c>true</c>.</summary>
internal static class ConfigText
{
    public static string Json(SpecNode node)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            Write(writer, node);
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    /// <summary>Writes a scalar as plain text, and a list or mapping as JSON.</summary>
    public static string Plain(SpecNode node) => node is SpecScalar scalar ? scalar.Text : Json(node);

    private static void Write(Utf8JsonWriter writer, SpecNode node)
    {
        switch (node)
        {
            case SpecScalar { IsNull: true }:
                writer.WriteNullValue();
                break;
            case SpecScalar scalar when !scalar.IsQuoted || scalar.Json is not null:
                writer.WriteRawValue(scalar.Json ?? scalar.Text);
                break;
            case SpecScalar scalar:
                writer.WriteStringValue(scalar.Text);
                break;
            case SpecSequence list:
                writer.WriteStartArray();
                foreach (var item in list.Items)
                {
                    Write(writer, item);
                }

                writer.WriteEndArray();
                break;
            case SpecMapping mapping:
                writer.WriteStartObject();
                foreach (var entry in mapping.Entries)
                {
                    writer.WritePropertyName(entry.Key.Text);
                    Write(writer, entry.Value);
                }

                writer.WriteEndObject();
                break;
        }
    }
}
