using System.Text.Encodings.Web;
using System.Text.Json;
using FlameEdge.Choosing;
using FlameEdge.Cli.CsvRunning.Scoring;
using FlameEdge.Cli.Output;
using FlameEdge.Running;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Shows how to learn from columns with a few texts. A job does not add them itself, because each is another input.</summary>
internal static class CategoryHint
{
    // A longer list is easier to write in the job file.
    private const int MaxListed = 20;

    /// <summary>One line, or none if there is no such column or the features are already decided.</summary>
    public static string[] Of(FileSurvey files, LabelSurvey labels, CsvJob job, SpecMapping? entry)
    {
        var usable = files
            .Columns.Where(one => one.Files == files.Paths.Count)
            .Except(job.Ignore.Append(job.Label).Select(files.Column).OfType<ColumnValues>())
            .ToList();
        string[] texts =
        [
            .. labels
                .Groups.Where(one =>
                    one is { Column.IsNumeric: false, Count: > 1 and <= ColumnValues.MaxCodes } && usable.Contains(one.Column)
                )
                .Where(one => !one.HasMachineName && (job.PredictsNumbers || !one.DecidesLabel))
                .Select(static one => one.Column.Name),
        ];
        if (texts.Length == 0 || job.IsDeep || entry is null || (entry["features"] ?? entry["window"]) is not null)
        {
            return [];
        }

        var categories = string.Join(", ", texts.Select(static name => $"{{ category: {Quoted(name)} }}"));
        string[] numbers = [.. usable.Intersect(labels.Inputs).Select(static one => Quoted(one.Name))];
        var option = ShellWord.Of($"datasets.{CsvJob.Dataset}.features=[{string.Join(", ", numbers.Append(categories))}]");
        var remedy =
            numbers.Length > MaxListed || (entry["ahead"] ?? entry["ignore"]) is not null
                ? $"list {categories} and the other columns under 'features' in the job"
                : $"add --set {option}";
        return [$"Columns of texts are left out. To learn from them too, {remedy}"];
    }

    private static string Quoted(string name) =>
        name.All(static next => char.IsLetterOrDigit(next) || next == '_')
            ? name
            : $"\"{JsonEncodedText.Encode(name, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";
}
