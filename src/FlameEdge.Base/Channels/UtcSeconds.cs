using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Channels;

/// <summary>Converts the times in notices: UTC, to the second, such as <c>2026-03-01T12:00:05Z</c>.</summary>
internal sealed class UtcSeconds : JsonConverter<DateTimeOffset>
{
    /// <summary>The format of a time in UTC.</summary>
    public const string Form = "yyyy-MM-ddTHH:mm:ssZ";

    /// <summary>A time as it is written.</summary>
    public static DateTimeOffset Cut(DateTimeOffset time) => DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString(Form, CultureInfo.InvariantCulture));
}
