using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>Converts a matrix to JSON with one line per class and per row, so that an indented file is easy to read.</summary>
internal sealed class ConfusionMatrixJson : JsonConverter<ConfusionMatrix>
{
    // The same limit as for the classes of a job.
    private const int MaxClasses = 1 << 16;

    // Precision and recall are rounded for reading. The counts beside them are exact.
    private const int Decimals = 4;

    public override ConfusionMatrix Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var json = JsonElement.ParseValue(ref reader);
        try
        {
            var classes = json.GetProperty("classes");
            var matrix =
                classes.GetArrayLength() > MaxClasses ? throw new JsonException($"a matrix has at most {MaxClasses} classes.")
                : json.TryGetProperty("counts", out var counts) ? CountsOf(counts, [.. classes.EnumerateArray().Select(NameOf)])
                : ConfusionMatrix.Of([
                    .. classes
                        .EnumerateArray()
                        .Select(one => new ClassScore(NameOf(one), Count(one, "rows"), Count(one, "predicted"), Count(one, "right"))),
                ]);
            if (json.TryGetProperty("pooled", out var pooled))
            {
                matrix = matrix.Within(matrix.Rows + Count(pooled, "rows"), matrix.Right + Count(pooled, "right"));
            }

            return matrix;
        }
        catch (Exception error)
            when (error is KeyNotFoundException or InvalidOperationException or FormatException or ArgumentException or OverflowException)
        {
            throw new JsonException($"not a confusion matrix: {error.Message}", error);
        }
    }

    public override void Write(Utf8JsonWriter writer, ConfusionMatrix value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        writer.WriteStartArray("classes");
        foreach (var one in value.Classes)
        {
            WriteLine(writer, line => Write(line, one));
        }

        writer.WriteEndArray();
        if (value.HasCounts)
        {
            writer.WriteStartArray("counts");
            for (var actual = 0; actual < value.Classes.Count; actual++)
            {
                WriteLine(writer, line => WriteRow(line, value, actual));
            }

            writer.WriteEndArray();
        }

        if (value.Pooled is (> 0 and var rows, var right))
        {
            writer.WriteStartObject("pooled");
            writer.WriteNumber("rows", rows);
            writer.WriteNumber("right", right);
            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }

    private static ConfusionMatrix CountsOf(JsonElement rows, IReadOnlyList<string> names)
    {
        var size = names.Count;
        if (
            size > ConfusionMatrix.LargestTable
            || rows.GetArrayLength() != size
            || rows.EnumerateArray().Any(row => row.GetArrayLength() != size)
        )
        {
            throw new JsonException($"a matrix of {size} classes must have {size} rows and {size} columns.");
        }

        return ConfusionMatrix.Of(
            [.. rows.EnumerateArray().SelectMany(row => row.EnumerateArray()).Select(count => count.GetInt64())],
            names
        );
    }

    private static string NameOf(JsonElement one) => one.GetProperty("name").GetString() ?? throw new JsonException("a class has no name.");

    private static long Count(JsonElement one, string name) => one.GetProperty(name).GetInt64();

    private static void Write(Utf8JsonWriter line, ClassScore one)
    {
        line.WriteStartObject();
        line.WriteString("name", one.Name);
        line.WriteNumber("rows", one.Rows);
        line.WriteNumber("predicted", one.Predicted);
        line.WriteNumber("right", one.Right);
        if (one.Precision is { } precision)
        {
            line.WriteNumber("precision", Math.Round(precision, Decimals));
        }

        if (one.Recall is { } recall)
        {
            line.WriteNumber("recall", Math.Round(recall, Decimals));
        }

        line.WriteEndObject();
    }

    private static void WriteRow(Utf8JsonWriter line, ConfusionMatrix matrix, int actual)
    {
        line.WriteStartArray();
        for (var predicted = 0; predicted < matrix.Classes.Count; predicted++)
        {
            line.WriteNumberValue(matrix[actual, predicted]);
        }

        line.WriteEndArray();
    }

    private static void WriteLine(Utf8JsonWriter writer, Action<Utf8JsonWriter> write)
    {
        var text = new ArrayBufferWriter<byte>();
        if (writer.Options.Indented)
        {
            // The writer does not indent a raw value, so the value must contain its own white space.
            text.Write(
                Encoding.ASCII.GetBytes(
                    writer.Options.NewLine + new string(writer.Options.IndentCharacter, writer.Options.IndentSize * writer.CurrentDepth)
                )
            );
        }

        using (var line = new Utf8JsonWriter(text))
        {
            write(line);
        }

        writer.WriteRawValue(text.WrittenSpan);
    }
}
