using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>One readable line that describes a worker's data.</summary>
internal static class DataLine
{
    /// <summary>
    /// Builds the line, such as <c>press-1: 1200 rows; healthy 900, worn 300; features temperature, vibration; left out time (time
    /// stamp)</c>.
    /// </summary>
    public static string Of(SourceReport source, DataDescription? description)
    {
        var report = source.Report;
        var rows = report switch
        {
            { Format: SampleFormats.Pictures } => $"pictures of {string.Join(" x ", description?.Shape ?? report.Shape ?? [])}",
            { Format: SampleFormats.Sound, Window: { } window } => $"windows of {window.Samples} samples",
            { Window: { IsOfFiles: true } window } => $"windows of {window.Samples} rows",
            _ => "rows",
        };
        var held = report.HeldOut > 0 ? $" to learn from, {report.HeldOut} held out" : string.Empty;
        List<string> parts = [$"{source.From}: {report.Rows} {rows}{held}"];
        if (report.Classes.Any(static found => found.Rows > 0))
        {
            parts.Add(Listed(report.Classes.Where(found => found.Rows > 0), found => $"{Excerpt.Of(found.Name)} {found.Rows}"));
        }

        if (report.Copied > 0)
        {
            parts.Add($"with {report.Copied} rows of earlier runs");
        }

        if ((description?.Features ?? report.Columns) is { Count: > 0 } features)
        {
            var values = report.Window is { IsRaw: true } ? "the samples" : $"{features.Count} features";
            parts.Add(
                (description?.Window ?? report.Window)?.Columns is { } columns
                    ? $"{values} of {Listed(columns, Excerpt.Of)}"
                    : $"features {Listed(features, feature => Excerpt.Of(feature.Input))}"
            );
        }

        // A model file may take a column that the dataset alone would leave out, such as a machine's age.
        var taken = (description?.Features ?? []).Select(static feature => feature.Column).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (report.LeftOut.Where(column => !taken.Contains(column.Key)).ToList() is [_, ..] leftOut)
        {
            parts.Add($"left out {Listed(leftOut, column => $"{Excerpt.Of(column.Key)} ({column.Value})")}");
        }

        if (report.AbsentIgnored is { } absent)
        {
            parts.Add($"no column {Listed(absent, Excerpt.Of)} to ignore");
        }

        return string.Join("; ", parts);
    }

    private static string Listed<T>(IEnumerable<T> items, Func<T, string> text) => ShortList.Of(items.Select(text), most: 12);
}
