using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.View.Serving;

/// <summary>
/// Writes NaN and infinity as <c>null</c>, because JSON has neither. A device's message can hold <c>1e999</c>, which .NET reads as
/// infinity.
/// </summary>
internal sealed class FiniteNumber : JsonConverter<double>
{
    public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetDouble();

    public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options)
    {
        if (double.IsFinite(value))
        {
            writer.WriteNumberValue(value);
        }
        else
        {
            writer.WriteNullValue();
        }
    }
}
