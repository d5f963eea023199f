using System.Buffers;
using System.Collections;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Data.Code;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Feeding;

/// <summary>Checks a program's readings against their dataset, and writes each as the message that a sensor would send.</summary>
internal sealed class ReadingMessage(TelemetrySettings dataset)
{
    private readonly string[] _numbers = [.. dataset.NumberFields];
    private readonly ClassNames _classes = new(dataset.Classes);

    public TelemetrySettings Dataset => dataset;

    /// <summary>The samples of a list, such as an array of numbers; null for a single value.</summary>
    public static IEnumerable? SamplesOf(object? value) =>
        value switch
        {
            JsonElement { ValueKind: JsonValueKind.Array } json => json.EnumerateArray(),
            string or IDictionary or JsonObject => null,
            _ => value as IEnumerable,
        };

    /// <summary>The number that a value means in a message; NaN if it is missing. Null if it is no number.</summary>
    public static double? NumberOf(object? value) =>
        value is double number ? ReadingValue.Fitting(number)
        : RowValues.CellOf(value) is { } cell ? ReadingValue.Of(cell)
        : null;

    /// <param name="time">The time of the measurement; null for that of the arrival.</param>
    /// <exception cref="ArgumentException">A value is absent or wrong.</exception>
    public TopicMessage Of(ProgramReading reading, DateTimeOffset? time)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString(ProgramKeys.Device, reading.Device);
            json.WritePropertyName(ProgramKeys.Time);
            Write(json, (time - DateTimeOffset.UnixEpoch)?.TotalSeconds ?? double.NaN);
            WriteNumbers(json, reading);
            WriteTexts(json, reading);
            json.WriteEndObject();
        }

        return bytes.WrittenCount <= PayloadReader.LargestBytes
            ? new(ProgramKeys.Topic, bytes.WrittenMemory)
            : throw ProgramReading.Refusal($"The reading has more than {PayloadReader.LargestBytes >> 20} MiB as JSON. Write it in parts");
    }

    private static void Write(Utf8JsonWriter json, double number)
    {
        if (double.IsNaN(number))
        {
            json.WriteNullValue();
        }
        else
        {
            json.WriteNumberValue(number);
        }
    }

    private static int WriteSamples(Utf8JsonWriter json, string field, IEnumerable samples)
    {
        var count = 0;
        json.WriteStartArray();
        foreach (var sample in samples.Cast<object?>().Take(PayloadReader.MaxSamples + 1))
        {
            Write(json, Number(field, RowValues.Unwrapped(field, sample)));
            count++;
        }

        json.WriteEndArray();
        return count is > 0 and <= PayloadReader.MaxSamples
            ? count
            : throw ProgramReading.Refusal($"'{field}' has no samples, or too many. Give 1 to {PayloadReader.MaxSamples} in a reading");
    }

    private static double Number(string field, object? value) =>
        NumberOf(value)
        ?? throw RowValues.Refusal(
            field,
            value,
            "but it is a field of numbers. Give a number, or null where it is not known. For texts, add it to States in AddReadings",
            "reading"
        );

    private static string Text(string name, object? value) =>
        RowValues.CellOf(value) ?? throw RowValues.Refusal(name, value, "but it needs a text, a bool, an enum or a number", "reading");

    private void WriteNumbers(Utf8JsonWriter json, ProgramReading reading)
    {
        (string Field, int Count)? list = null;
        foreach (var field in _numbers)
        {
            var value = ValueOf(field, reading);
            json.WritePropertyName(field);
            if (SamplesOf(value) is not { } samples)
            {
                Write(json, Number(field, value));
            }
            else if (WriteSamples(json, field, samples) is > 1 and var count)
            {
                list =
                    list is not { } other || other.Count == count
                        ? (field, count)
                        : throw ProgramReading.Refusal(
                            $"'{field}' has {count} samples, and '{other.Field}' has {other.Count}. Give as many of each"
                        );
            }
        }
    }

    private void WriteTexts(Utf8JsonWriter json, ProgramReading reading)
    {
        foreach (var state in dataset.States ?? [])
        {
            json.WriteString(state, Text(state, ValueOf(state, reading)));
        }

        if (dataset.ClassField is { } field && Text(field, ValueOf(field, reading)) is { Length: > 0 } label)
        {
            var why = _classes.Find(label) is null ? $"which is none of the classes {_classes.All}{_classes.Hint(label)}" : null;
            json.WriteString(field, why is null ? label : throw RowValues.Refusal(field, label, $"{why}. Add it to Classes", "reading"));
        }
    }

    private object? ValueOf(string name, ProgramReading reading) =>
        reading.KeyOf(name) is { } key
            ? RowValues.Unwrapped(name, reading.Values[key])
            : throw ProgramReading.Refusal($"The reading has no '{name}', which '{dataset.Name}' needs. Give null where it is not known");
}
