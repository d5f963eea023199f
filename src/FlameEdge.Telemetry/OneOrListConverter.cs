using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry;

/// <summary>Reads a key that holds one value or a list of them.</summary>
internal abstract class OneOrListConverter<T> : JsonConverter<List<T>>
{
    /// <inheritdoc/>
    public override bool HandleNull => true;

    /// <inheritdoc/>
    public override List<T> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            return reader.TokenType == JsonTokenType.Null ? [] : [ReadOne(ref reader)];
        }

        var values = new List<T>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            values.Add(ReadOne(ref reader));
        }

        return values;
    }

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, List<T> value, JsonSerializerOptions options)
    {
        switch (value)
        {
            case null or []:
                writer.WriteNullValue();
                break;
            case [var only]:
                WriteOne(writer, only);
                break;
            default:
                writer.WriteStartArray();
                value.ForEach(one => WriteOne(writer, one));
                writer.WriteEndArray();
                break;
        }
    }

    /// <summary>Reads one value.</summary>
    /// <exception cref="JsonException">The value is of the wrong kind.</exception>
    protected abstract T ReadOne(ref Utf8JsonReader reader);

    /// <summary>Writes one value.</summary>
    protected abstract void WriteOne(Utf8JsonWriter writer, T value);
}

/// <summary>
/// Reads one integer or a list of integers. It also accepts texts, because .NET's configuration supplies numbers as texts.
/// </summary>
internal sealed class NumberOrListConverter : OneOrListConverter<int>
{
    /// <inheritdoc/>
    protected override int ReadOne(ref Utf8JsonReader reader) =>
        reader.TokenType switch
        {
            JsonTokenType.Number when reader.TryGetInt32(out var number) => number,
            JsonTokenType.String when int.TryParse(reader.GetString(), CultureInfo.InvariantCulture, out var number) => number,
            _ => throw new JsonException(),
        };

    /// <inheritdoc/>
    protected override void WriteOne(Utf8JsonWriter writer, int value) => writer.WriteNumberValue(value);
}

/// <summary>Reads one text or a list of texts.</summary>
internal sealed class TextOrListConverter : OneOrListConverter<string>
{
    /// <inheritdoc/>
    protected override string ReadOne(ref Utf8JsonReader reader) =>
        reader.TokenType == JsonTokenType.String && reader.GetString() is { } text ? text : throw new JsonException();

    /// <inheritdoc/>
    protected override void WriteOne(Utf8JsonWriter writer, string value) => writer.WriteStringValue(value);
}
