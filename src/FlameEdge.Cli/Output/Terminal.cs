using FlameEdge.Diagnostics;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace FlameEdge.Cli.Output;

/// <summary>Writes tables to standard output.</summary>
internal static class Terminal
{
    /// <summary>The width for output to a file or a pipe. It is enough for a worker's line.</summary>
    private const int PipeWidth = 160;

    // In a narrower column, wrapped text has only a word or two on each line.
    private const int MinTextWidth = 20;

    /// <summary>Writes a table, with colours only if the terminal supports them.</summary>
    public static void Show(TextWriter output, Table table)
    {
        var console = ConsoleOf(output);
        Fit(console, table);
        console.Write(table);
    }

    /// <summary>
    /// Converts a text to safe markup. Tables and live displays need this, because they bypass <see cref="PlainWriter"/>.
    /// </summary>
    public static string Cell(string text) => Markup.Escape(PlainText.Of(text));

    /// <summary>True if the output goes to a terminal, not to a file or a pipe.</summary>
    public static bool Is(TextWriter output) => PlainWriter.Unwrapped(output) == Console.Out && !Console.IsOutputRedirected;

    /// <summary>True if the output goes to a terminal that can show a live display.</summary>
    public static bool IsInteractive(TextWriter output) => Is(output) && AnsiConsole.Profile.Capabilities.Interactive;

    /// <summary>True if the table fits the terminal's width.</summary>
    public static bool Fits(TextWriter output, Table table) =>
        ConsoleOf(output) is var console && WidthOf(console, table) <= console.Profile.Width;

    /// <summary>Creates a table in the common style.</summary>
    public static Table Table(params string[] columns)
    {
        var table = new Table().Border(TableBorder.Simple);
        foreach (var column in columns)
        {
            table.AddColumn(new TableColumn(column).NoWrap());
        }

        return table;
    }

    /// <summary>
    /// Makes a table fit by wrapping its longest column, or else widens the console. Names and figures are never wrapped.
    /// </summary>
    internal static void Fit(IAnsiConsole console, Table table)
    {
        var excess = WidthOf(console, table) - console.Profile.Width;
        if (excess <= 0)
        {
            return;
        }

        int[] widths =
        [
            .. table.Columns.Select(
                (column, index) => table.Rows.Select(row => row[index]).Prepend(column.Header).Max(cell => WidthOf(console, cell))
            ),
        ];
        var longest = widths.Index().MaxBy(width => width.Item).Index;
        if (widths[longest] - excess >= MinTextWidth)
        {
            widths[longest] -= excess;
        }
        else
        {
            console.Profile.Width += excess;
        }

        foreach (var (index, width) in widths.Index())
        {
            table.Columns[index].Width = width;
        }
    }

    private static int WidthOf(IAnsiConsole console, IRenderable what) => what.Measure(RenderOptions.Create(console), int.MaxValue).Max;

    private static IAnsiConsole ConsoleOf(TextWriter output)
    {
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(PlainWriter.Unwrapped(output)) });
        if (!Is(output))
        {
            console.Profile.Width = PipeWidth;
        }

        return console;
    }
}
