using System.IO.Hashing;
using System.Numerics.Tensors;
using System.Text;
using System.Text.Json.Serialization;
using FlameEdge.Data;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>The meaning of a row's values.</summary>
/// <param name="Values">The names of the values.</param>
/// <param name="Sampling">How windows are cut. Values of differently cut windows are not comparable.</param>
internal sealed record RowForm(string[] Values, string Sampling)
{
    /// <summary>The raw samples that each name stands for; 0 if each stands for one value.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Samples { get; init; }

    /// <summary>Computes the values of a field from its samples; null for raw rows, and in a form that was read from the disk.</summary>
    [JsonIgnore]
    public WindowRecipe? Recipe { get; init; }

    /// <summary>The number of values in a row.</summary>
    [JsonIgnore]
    public int Length => Values.Length * Math.Max(1, Samples);

    /// <summary>The form of rows that these settings make.</summary>
    public static RowForm Of(TelemetrySettings settings) =>
        new(
            WindowFeatures.ColumnsOf(settings),
            FormattableString.Invariant($"{settings.RateHz}|{WindowBuffer.LengthText(settings)}{settings.Media?.Key}{settings.Bins}")
        )
        {
            Samples = settings.RawSamples,
            Recipe = settings.IsRaw || settings.IsMedia ? null : WindowFeatures.RecipeOf(settings),
        };

    /// <summary>A text that is equal for forms whose windows are cut in the same way.</summary>
    public static string SamplingOf(double? rateHz, int samples) => FormattableString.Invariant($"{rateHz}|{samples}");

    /// <summary>A hash that identifies the form.</summary>
    public string Key() =>
        Convert.ToHexStringLower(
            XxHash3.Hash(Encoding.UTF8.GetBytes($"{string.Join('\n', Values)}\n{Sampling}{(Samples > 0 ? "|raw" : "")}"))
        );

    /// <summary>
    /// Converts a row of another form by the names of its values. Values that it lacks become NaN. Returns null if the sampling differs or
    /// no value is left. Raw samples can become features.
    /// </summary>
    public float[]? Read(ReadOnlySpan<float> row, RowForm other)
    {
        if (Sampling == other.Sampling && other.Samples > 0 && Recipe is { } recipe)
        {
            string[] names = [.. other.Values.SelectMany(field => WindowNames.Of(field, recipe.Features, recipe.Bands))];
            return Read(other.FeaturesOf(row, recipe), new(names, Sampling));
        }

        if (Sampling != other.Sampling || Samples != other.Samples)
        {
            return null;
        }

        var read = NamedValues.Pick(row, Array.ConvertAll(Values, value => Array.IndexOf(other.Values, value)), Samples);
        return Array.TrueForAll(read, float.IsNaN) ? null : read;
    }

    private float[] FeaturesOf(ReadOnlySpan<float> row, WindowRecipe recipe)
    {
        var features = new float[Values.Length * recipe.Count];
        var samples = new double[Samples];
        for (var field = 0; field < Values.Length; field++)
        {
            TensorPrimitives.ConvertChecked<float, double>(row.Slice(field * Samples, Samples), samples);
            recipe.Write(samples, features.AsSpan(field * recipe.Count, recipe.Count));
        }

        return features;
    }
}
