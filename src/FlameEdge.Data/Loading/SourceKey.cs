using System.Text;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>
/// A cache key that is equal for sources with equal rows. The records cannot be keys, because they compare lists by reference.
/// </summary>
internal static class SourceKey
{
    /// <summary>The key of a source, the state of its files included.</summary>
    public static string Of(SourceSpec source) => Of(source, path => source.Code is not null ? $"code|{path}"
            : source.HasSamples ? SampleSources.Stamp(source, path)
            : SourceFile.Stamp(source.Folder, path));

    /// <summary>The key of a source, in which <paramref name="file"/> gives the text for each path.</summary>
    public static string Of(SourceSpec source, Func<string, string> file)
    {
        var key = new StringBuilder();
        Add(key, source.Format, source.Label, source.Classes, source.Scale, source.Rows.First, source.Rows.Count, source.Rows.Every);
        Add(key, [.. source.Paths.Append(source.LabelsPath).OfType<string>().Select(file)]);
        Add(key, [.. source.Features.Select(feature => $"{feature.Kind} {feature.Period:R} {feature.Offset:R} {feature.Column}")]);
        Add(key, [.. source.Bands.Cast<object>()]);
        Add(key, [.. source.Require]);
        Add(
            key,
            [.. source.Rows.Where.OrderBy(pair => pair.Key, StringComparer.Ordinal).SelectMany(pair => new[] { pair.Key, pair.Value })]
        );
        Add(key, [.. source.Rows.From.Select(bound => $"{bound.Value:R} {bound.Key}")]);
        Add(key, [.. source.Rows.Before.Select(bound => $"{bound.Value:R} {bound.Key}")]);
        Add(key, [.. source.Generator.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{pair.Value:R} {pair.Key}")]);
        Add(key, source.FilesPerDevice, Csv.CsvTable.KeyOf(source.Csv));
        Add(key, [.. source.ClassNames]);
        if (source.PredictsNumbers)
        {
            Add(key, [.. source.Numbers.Select(static label => label.Column)]);
            Add(key, source.Ahead, string.Join(' ', source.Lags), source.Hold);
            Add(key, [.. source.Time]);
        }

        if (source.Calendar.Count > 0)
        {
            Add(key, [.. source.Calendar]);
        }

        if (source.Categories.Count > 0)
        {
            Add(key, ["categories", .. source.Categories]);
        }

        if (source.LearnsChange)
        {
            Add(key, "change", source.HasHistory);
        }

        if (source.Ignore.Count > 0 || source.Window is not null)
        {
            Add(key, Csv.CsvColumns.Joined(source.Ignore), source.Window?.Key);
        }

        if (source.HasSamples || source.Predicts > PredictionKind.Number)
        {
            Add(key, source.Predicts, string.Join(' ', source.Size), source.Bits);
        }

        return key.ToString();
    }

    // Each text has a length prefix and each list a count, so one text cannot look like two.
    private static void Add(StringBuilder key, params object?[] values)
    {
        key.Append(values.Length).Append('[');
        foreach (var value in values)
        {
            var text = value is double number ? number.ToString("R") : value?.ToString();
            key.Append(text?.Length ?? -1).Append(':').Append(text);
        }

        key.Append(']');
    }
}
