using System.Globalization;
using FlameEdge.Agent.Running;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>A table of the errors in measured values, next to those of simple baselines.</summary>
internal static class NumberTable
{
    private const int MaxClasses = 20;

    /// <summary>Writes the table; nothing if there are no scores.</summary>
    public static void Write(TextWriter output, IReadOnlyList<NumberScore>? numbers)
    {
        if (numbers is not { Count: > 0 })
        {
            return;
        }

        if (numbers[0].Class is not null)
        {
            WriteClasses(output, numbers);
            return;
        }

        if (numbers is [{ IsOfPatches: true } patches])
        {
            output.WriteLine(
                $"A picture is unusual if its error is above {Text(patches.Limit)}. "
                    + $"Of the {patches.Rows} scored pictures, at most 1 % are, and their mean error is {Text(patches.Mae)}."
            );
            return;
        }

        var table = Terminal.Table("value", "unit", "rows", "mean error", "root mean square", "R²", "the mean's error", "the last value's");
        foreach (var number in NumberSummary.Brief(numbers))
        {
            table.AddRow(
                Terminal.Cell(number.Label),
                Terminal.Cell(number.Unit ?? "-"),
                $"{number.Rows}",
                Text(number.Mae),
                Text(number.Rmse),
                Text(number.R2),
                Text(number.Mean?.Mae),
                Text(number.Last?.Mae)
            );
        }

        Terminal.Show(output, table);
        foreach (var number in NumberSummary.Brief(numbers))
        {
            if (number.LastWeek is { } week)
            {
                output.WriteLine(
                    $"{PlainText.Of(number.Label)}, mean errors on the {week.Rows} rows with a value from last week: "
                        + $"the model {Text(week.ModelMae)}, the last value {Text(week.LastMae)}, last week's value {Text(week.Mae)}"
                );
            }
        }

        if (numbers[0].Limit is { } limit)
        {
            output.WriteLine($"A row is unusual if its error is above {Text(limit)}. Of the scored rows, at most 1 % are.");
        }
    }

    /// <summary>The errors alone, such as <c>0.31 kW</c>.</summary>
    public static string Errors(IReadOnlyList<NumberScore>? numbers) =>
        numbers is { Count: > 0 } ? string.Join(", ", NumberSummary.Brief(numbers).Select(static number => number.Error)) : "-";

    // Of many classes, the table has those that the model finds least often, and a line for all.
    private static void WriteClasses(TextWriter output, IReadOnlyList<NumberScore> numbers)
    {
        var table = Terminal.Table("class", "rows with it", "precision", "recall", "wrong answers", "the most frequent answer's");
        var shown =
            numbers.Count <= MaxClasses
                ? numbers
                : [.. numbers.OrderBy(static one => one.Class?.Recall ?? 1).Take(MaxClasses), NumberSummary.Of(numbers)];
        foreach (var number in shown)
        {
            table.AddRow(
                Terminal.Cell(number.Label),
                $"{number.Class?.Rows}",
                Figures.Score(number.Class?.Precision),
                Figures.Score(number.Class?.Recall),
                Figures.Score(number.Mae),
                Figures.Score(number.Mean?.Mae)
            );
        }

        Terminal.Show(output, table);
    }

    private static string Text(double? figure) => figure is { } value ? value.ToString("G4", CultureInfo.InvariantCulture) : "-";
}
