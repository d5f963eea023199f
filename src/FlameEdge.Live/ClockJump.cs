using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Live;

/// <summary>Corrects the times that a run has taken before its clock was set.</summary>
/// <param name="from">The start of the run, by the wrong clock.</param>
/// <param name="to">The last moment of the wrong clock.</param>
/// <param name="by">The correction, in whole seconds.</param>
internal sealed class ClockJump(DateTimeOffset from, DateTimeOffset to, TimeSpan by) : JsonConverter<DateTimeOffset>
{
    // A time may lie ahead, as the end of a message's wait does.
    private static readonly TimeSpan s_margin = TimeSpan.FromMinutes(10);

    private readonly Dictionary<JsonSerializerOptions, JsonSerializerOptions> _reading = [];

    public TimeSpan By => by;

    /// <summary>The first time that is corrected.</summary>
    public DateTimeOffset From => from;

    /// <summary>The last time that is corrected.</summary>
    public DateTimeOffset To => to + s_margin;

    /// <summary>True for a time that this run can have taken before the jump.</summary>
    public bool Covers(DateTimeOffset time) => time >= From && time <= To;

    /// <summary>The true time. A time of an earlier run stays as it is.</summary>
    public DateTimeOffset Correct(DateTimeOffset time) => Covers(time) ? time + by : time;

    /// <summary>A copy of a stored value, with all its times corrected. Not thread-safe.</summary>
    public T Correct<T>(T value, JsonTypeInfo<T> type)
    {
        if (!_reading.TryGetValue(type.Options, out var options))
        {
            _reading[type.Options] = options = new(type.Options);
            options.Converters.Insert(0, this);
        }

        var json = JsonSerializer.SerializeToUtf8Bytes(value, type);
        return JsonSerializer.Deserialize(json, options.GetTypeInfo<T>()) ?? value;
    }

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Correct(reader.GetDateTimeOffset());

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
