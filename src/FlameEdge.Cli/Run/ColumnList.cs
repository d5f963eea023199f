using FlameEdge.Cli.Output;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Cli.Run;

/// <summary>Lists the columns of files, to help with the choice of a label.</summary>
internal static class ColumnList
{
    // This many lines fit on a screen.
    private const int MaxShown = 40;

    private static readonly string[] s_labelWords =
    [
        "label",
        "class",
        "target",
        "state",
        "status",
        "fault",
        "failure",
        "anomaly",
        "condition",
        "zustand",
        "fehler",
    ];

    /// <summary>Writes a line for each column, and returns the error text that suggests a label.</summary>
    public static string Write(TextWriter output, DataProfile survey)
    {
        // If several columns are equally likely, the last is preferred, because most files end with the label.
        ColumnValues[] likely = [.. survey.Columns.Reverse().OrderByDescending(Rank)];
        ColumnValues[] shown = [.. survey.Columns.Intersect(likely.Take(MaxShown))];
        var width = shown.Max(column => PlainText.Short(column.Name).Length);
        output.WriteLine($"The columns of {(survey.Tables is [var only] ? Path.GetFileName(only.Path) : $"{survey.Tables.Count} files")}:");
        foreach (var column in shown)
        {
            var files = column.Files < survey.Tables.Count ? $" (in {column.Files} of the files)" : string.Empty;
            output.WriteLine($"  {PlainText.Short(column.Name).PadRight(width)}   {Content(column)}{files}");
        }

        if (likely.Length > shown.Length)
        {
            output.WriteLine($"  … and {likely.Length - shown.Length} more");
        }

        if (survey.Columns.Count(column => CsvLayout.IsNumber(column.Name)) * 2 > survey.Columns.Count)
        {
            output.WriteLine(UsableFiles.ForCommandLine("Most names are numbers. If the files have no names, add csv: { header: none }"));
        }

        return $"--label is missing: name the column that the model shall predict, such as --label {ShellWord.Of(likely[0].Name)}";
    }

    private static (bool IsPossible, int Files, bool HasLabelName, bool HasClasses) Rank(ColumnValues column) =>
        (
            column.HoldsClasses || (column.IsMeasured && column.WhyNoFeature is null),
            column.Files,
            s_labelWords.Any(word => column.Name.Contains(word, StringComparison.OrdinalIgnoreCase)),
            column.HoldsClasses
        );

    private static string Content(ColumnValues column) =>
        column switch
        {
            { WhyNoFeature: ColumnUse.TimeStamp or ColumnUse.RowNumber or ColumnUse.Identifier or ColumnUse.Empty } => column.WhyNoFeature,
            { IsMeasured: true } => $"numbers {column.RangeText}",
            { Texts.Count: 1 } => $"always {PlainText.Short(column.Texts.First())}",
            _ => column.HoldsClasses ? column.ClassesText : "many different texts",
        };
}
