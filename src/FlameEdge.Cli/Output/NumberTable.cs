using System.Globalization;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>A table of the errors in measured values, next to those of simple baselines.</summary>
internal static class NumberTable
{
    /// <summary>Writes the table; nothing if there are no scores.</summary>
    public static void Write(TextWriter output, IReadOnlyList<NumberScore>? numbers)
    {
        if (numbers is not { Count: > 0 })
        {
            return;
        }

        var table = Terminal.Table("value", "unit", "rows", "mean error", "root mean square", "R²", "the mean's error", "the last value's");
        foreach (var number in numbers)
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
    }

    /// <summary>The errors alone, such as <c>0.31 kW</c>.</summary>
    public static string Errors(IReadOnlyList<NumberScore>? numbers) =>
        numbers is { Count: > 0 } ? string.Join(", ", numbers.Select(static number => number.Error)) : "-";

    private static string Text(double? figure) => figure is { } value ? value.ToString("G4", CultureInfo.InvariantCulture) : "-";
}
