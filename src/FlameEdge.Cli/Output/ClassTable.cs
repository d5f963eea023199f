using FlameEdge.Agent.Running;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>A table with the precision and recall of each class, and the classes that were predicted for its rows.</summary>
internal static class ClassTable
{
    // More columns do not fit a terminal, and more lines are too many to read.
    private const int MaxColumns = 10;
    private const int MaxLines = 20;
    private const int LongestName = 16;
    private static readonly string[] s_heads = ["class", "rows", "precision", "recall"];

    /// <summary>Writes a line with the accuracy of all rows, and then the table.</summary>
    public static void Write(TextWriter output, ConfusionMatrix matrix)
    {
        var isLong = matrix.Classes.Count > MaxLines;
        var (rows, right) = (matrix.Rows + matrix.Pooled.Rows, matrix.Right + matrix.Pooled.Right);
        output.WriteLine(
            $"accuracy {Figures.Score((double)right / rows, rows)}"
                + $"{(isLong ? $"; the {MaxLines} classes of {matrix.Classes.Count} with the lowest recall" : string.Empty)}"
        );
        Terminal.Show(output, Forms(matrix).First(table => Terminal.Fits(output, table) || table.Columns.Count == s_heads.Length));
        if (matrix.Pooled.Rows > 0)
        {
            output.WriteLine(
                $"Small classes: {matrix.Pooled.Right} of {matrix.Pooled.Rows} rows were right. "
                    + "Their gateways scored too few rows to show them, so the table and its precision leave them out."
            );
        }
        else if (matrix.Classes.Where(static one => one.Rows == 0).Select(static one => one.Name).ToList() is { Count: > 0 } untested)
        {
            var verb = untested.Count == 1 ? "was" : "were";
            output.WriteLine($"{ShortList.Of(untested, MaxColumns)} {verb} not tested: no scored row has such a label.");
        }
    }

    // The layouts, from the widest to one that fits every terminal.
    private static IEnumerable<Table> Forms(ConfusionMatrix matrix)
    {
        if (matrix.HasCounts && matrix.Classes.Count <= MaxColumns)
        {
            yield return Form(matrix, Name, [.. matrix.Classes.Select((one, index) => $"as {Name(one, index)}")]);
            yield return Form(
                matrix,
                (one, index) => $"{index + 1} {Name(one, index)}",
                [.. matrix.Classes.Select((_, index) => $"as {index + 1}")]
            );
        }

        yield return Form(matrix, Name, []);
    }

    private static Table Form(ConfusionMatrix matrix, Func<ClassScore, int, string> name, string[] predicted)
    {
        var table = Terminal.Table([.. s_heads, .. predicted]);
        foreach (
            var (index, one) in matrix.Classes.Count > MaxLines
                ? matrix.Classes.Index().Where(pair => pair.Item.Rows > 0).OrderBy(pair => pair.Item.Recall).Take(MaxLines)
                : matrix.Classes.Index()
        )
        {
            table.AddRow([
                name(one, index),
                $"{one.Rows}",
                Figures.Score(one.Precision),
                Figures.Score(one.Recall),
                .. predicted.Select((_, column) => $"{matrix[index, column]}"),
            ]);
        }

        return table;
    }

    private static string Name(ClassScore one, int index) =>
        Terminal.Cell(one.Name.Length <= LongestName ? one.Name : $"{one.Name[..(LongestName - 1)]}…");
}
