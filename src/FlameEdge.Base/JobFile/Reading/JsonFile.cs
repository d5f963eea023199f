using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using FlameEdge.Files;

namespace FlameEdge.JobFile.Reading;

/// <summary>
/// Reads text files that people edit. Notepad and PowerShell add a byte-order mark, and PowerShell 5 writes UTF-16. JSON readers refuse
/// both.
/// </summary>
internal static class JsonFile
{
    /// <summary>The message for bytes that are no text.</summary>
    public const string NoText = "this is not a text in UTF-8; give a YAML or JSON file, and save the file as UTF-8";

    /// <summary>The text of a file as UTF-8 without a byte-order mark.</summary>
    /// <exception cref="IOException">The file cannot be read, or is in another encoding.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not read the file.</exception>
    public static byte[] ReadUtf8(string path) => ToUtf8(File.ReadAllBytes(path));

    /// <summary>Converts the content of a file to UTF-8 without a byte-order mark.</summary>
    /// <exception cref="IOException">It is in another encoding.</exception>
    public static byte[] ToUtf8(byte[] content)
    {
        try
        {
            return Encoding.UTF8.GetBytes(TextFile.Decode(content));
        }
        catch (DecoderFallbackException error)
        {
            throw new IOException(NoText, error);
        }
    }

    /// <summary>True for valid UTF-8 without zero bytes.</summary>
    public static bool IsText(ReadOnlySpan<byte> bytes) => !bytes.Contains((byte)0) && Utf8.IsValid(bytes);

    /// <summary>Reads a file as strict JSON for a serializer. Comments and trailing commas are removed, and 8.0 becomes 8.</summary>
    /// <exception cref="JsonException">The text is not JSON. The message names the line.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not read the file.</exception>
    public static byte[] ReadStrict(string path) => ToStrict(ReadUtf8(path));

    /// <summary>
    /// Converts UTF-8 text without a byte-order mark to strict JSON. Comments and trailing commas are removed, and 8.0 becomes 8.
    /// </summary>
    /// <exception cref="JsonException">The text is not JSON. The message names the line.</exception>
    public static byte[] ToStrict(ReadOnlySpan<byte> text)
    {
        if (!IsText(text))
        {
            throw new JsonException($"{NoText}.");
        }

        var strict = new ArrayBufferWriter<byte>(text.Length + 1);
        try
        {
            var reader = new Utf8JsonReader(
                text,
                new JsonReaderOptions
                {
                    MaxDepth = JsonSpecReader.MaxDepth,
                    CommentHandling = JsonCommentHandling.Skip,
                    AllowTrailingCommas = true,
                }
            );
            using var writer = new Utf8JsonWriter(
                strict,
                new JsonWriterOptions { MaxDepth = JsonSpecReader.MaxDepth, SkipValidation = true }
            );
            while (reader.Read())
            {
                Copy(ref reader, writer);
            }
        }
        catch (InvalidOperationException error)
        {
            throw new JsonException("a text in it holds half a character (a lone surrogate); write the whole character.", error);
        }
        catch (JsonException error)
        {
            var (position, message) = JsonSpecReader.FaultOf(error, string.Empty);
            throw new JsonException($"line {position.Line}: {message}.", error);
        }

        return strict.WrittenSpan.ToArray();
    }

    private static void Copy(ref Utf8JsonReader reader, Utf8JsonWriter writer)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject:
                writer.WriteStartObject();
                break;
            case JsonTokenType.EndObject:
                writer.WriteEndObject();
                break;
            case JsonTokenType.StartArray:
                writer.WriteStartArray();
                break;
            case JsonTokenType.EndArray:
                writer.WriteEndArray();
                break;
            case JsonTokenType.PropertyName:
                writer.WritePropertyName(reader.GetString()!); // A property name is never null.
                break;
            case JsonTokenType.String:
                writer.WriteStringValue(reader.GetString());
                break;
            case JsonTokenType.Number:
                writer.WriteRawValue(WithoutEmptyDecimals(reader.ValueSpan), skipInputValidation: true);
                break;
            default:
                writer.WriteRawValue(reader.ValueSpan, skipInputValidation: true);
                break;
        }
    }

    // Python and spreadsheets write whole numbers as 8.0, which a serializer rejects for an integer.
    private static ReadOnlySpan<byte> WithoutEmptyDecimals(ReadOnlySpan<byte> number) =>
        number.IndexOf((byte)'.') is var point and > 0 && !number[(point + 1)..].ContainsAnyExcept((byte)'0') ? number[..point] : number;
}
