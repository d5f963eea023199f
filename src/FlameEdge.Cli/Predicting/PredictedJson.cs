using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.JobFile;
using FlameEdge.Models.Description;
using FlameEdge.Predicting;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Predicting;

/// <summary>Writes predicted rows as JSON. If the file has labels, it adds the confusion matrix or the errors.</summary>
internal static class PredictedJson
{
    public static void Write(TextWriter output, FilePrediction prediction)
    {
        using var text = new JsonText(output);
        var json = text.Json;
        Column[] columns =
        [
            .. prediction
                .File.Columns.Index()
                .Where(static one => one.Item.Length > 0)
                .Select(static one => new Column(one.Index, one.Item, JsonEncodedText.Encode(one.Item))),
        ];
        json.WriteStartObject();
        json.WriteStartArray("rows");
        foreach (var row in prediction.Rows())
        {
            WriteRow(json, columns, prediction, row);
            text.Drain(isUrgent: row.EndsBatch);
        }

        json.WriteEndArray();
        if (prediction.IsOfNumbers)
        {
            json.WritePropertyName("numbers");
            JsonSerializer.Serialize(json, prediction.Numbers, PredictionJson.Default.IReadOnlyListNumberScore);
        }
        else
        {
            json.WritePropertyName("matrix");
            JsonSerializer.Serialize(json, prediction.Matrix, PredictionJson.Default.ConfusionMatrix);
        }

        if (prediction.Doubts is { } doubts)
        {
            json.WritePropertyName("doubts");
            JsonSerializer.Serialize(json, doubts, PredictionJson.Default.IReadOnlyListString);
        }

        if (prediction.HasFileClass)
        {
            json.WritePropertyName("fileMatrix");
            JsonSerializer.Serialize(json, prediction.FileMatrix, PredictionJson.Default.ConfusionMatrix);
        }

        json.WriteEndObject();
    }

    private static void WriteRow(Utf8JsonWriter json, Column[] columns, FilePrediction prediction, PredictedRow row)
    {
        json.WriteStartObject();
        foreach (var (column, text, name) in columns)
        {
            if (row.Source.Part.NumberOf(row.Source.Row, text) is not { } number)
            {
                json.WriteString(name, row.Cells[column]);
            }
            else if (double.IsNaN(number))
            {
                json.WriteNull(name);
            }
            else
            {
                json.WriteNumber(name, number);
            }
        }

        WritePrediction(json, row, prediction.Added);
        if (prediction.HasFileClass)
        {
            json.WriteString(prediction.Added[^1], row.FileClass);
        }

        json.WriteEndObject();
    }

    private static void WritePrediction(Utf8JsonWriter json, PredictedRow row, IReadOnlyList<string> names)
    {
        foreach (var (at, value) in row.Values.Index())
        {
            if (!float.IsFinite(value))
            {
                json.WriteNull(names[at]);
            }
            else
            {
                json.WriteNumber(names[at], PredictedValue.Rounded(value));
            }
        }

        if (row.IsUnusual is { } isUnusual)
        {
            json.WriteBoolean(names[^1], isUnusual);
        }

        if (row.Values.Count > 0)
        {
            return;
        }

        if (row.Prediction.Index < 0)
        {
            json.WriteNull(names[0]);
            json.WriteNull(names[1]);
        }
        else
        {
            json.WriteString(names[0], row.Prediction.Class);
            json.WriteNumber(names[1], row.Prediction.Confidence);
        }
    }

    private sealed record Column(int Index, string Name, JsonEncodedText Key);
}

/// <summary>JSON of scores and windows, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ConfusionMatrix))]
[JsonSerializable(typeof(DescribedWindow))]
[JsonSerializable(typeof(IReadOnlyList<NumberScore>))]
[JsonSerializable(typeof(IReadOnlyList<string>))]
internal sealed partial class PredictionJson : JsonSerializerContext;
