using FlameEdge.Cli.Output;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>Tables in terminals that are too narrow for them.</summary>
public class TerminalTests
{
    [Theory]
    [InlineData(80, "the disk of the device is full", 1)]
    [InlineData(45, "the disk of the device is full", 2)]
    [InlineData(40, "full", 1)]
    [InlineData(20, "full", 1)]
    public void Names_and_figures_are_never_cut(int width, string why, int lines)
    {
        using var output = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(output) });
        console.Profile.Width = width;
        var table = Terminal.Table("agent", "rows", "why").AddRow("press-1", "1400", why);

        Terminal.Fit(console, table);
        console.Write(table);

        var written = output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        Assert.Contains(written, line => line.StartsWith("press-1   1400   ", StringComparison.Ordinal));
        Assert.Equal(2 + lines, written.Length);
    }

    [Theory]
    [InlineData("worn", "worn     2      0.5000      0.5000   1", "as worn 2")]
    [InlineData(
        "bearing of the spindle",
        "1 bearing of the …   2      0.5000      0.5000   1      1      0      0      0      0      0      0",
        "as 8"
    )]
    public void Classes_whose_names_have_no_room_are_numbered(string name, string line, string head)
    {
        using var output = new StringWriter();
        var counts = new long[64];
        (counts[0], counts[1], counts[8]) = (1, 1, 1);

        ClassTable.Write(output, ConfusionMatrix.Of(counts, [name, .. Enumerable.Range(2, 7).Select(index => $"{name} {index}")]));

        Assert.Contains(head, output.ToString(), StringComparison.Ordinal);
        Assert.Contains(line, output.ToString(), StringComparison.Ordinal);
    }
}
