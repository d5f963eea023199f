using System.Globalization;
using FlameEdge.Rounds;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>Draws the scored rows of an autoencoder by their error, with the limit above which a row is unusual.</summary>
internal static class LimitPlot
{
    private const int MaxBars = 48;

    public static void Write(string path, string title, ErrorSpread spread, double limit)
    {
        using var plot = PlotAppearance.Begin();
        var steps = ((spread.Counts.Count - 1) / MaxBars) + 1;
        var bars = spread
            .Counts.Chunk(steps)
            .Select(
                (counts, at) =>
                    new Bar
                    {
                        Position = spread.First - 1 + ((at + 0.5) * steps),
                        Size = steps,
                        Value = counts.Sum(),
                        FillColor = Palette.Default.GetColor(0),
                        LineWidth = 0,
                    }
            );
        plot.Add.Bars(bars.ToList()).LegendText = "scored rows";
        var line = plot.Add.VerticalLine(Math.Log(limit, ErrorSpread.EndOf(1)), 2.5f, Palette.Default.GetColor(3), LinePattern.Dashed);
        line.LegendText = $"limit {Text(limit)}";
        PlotAppearance.Label(plot, $"{title}: errors of {spread.Counts.Sum()} rows", "error of a row (logarithmic)", "rows");
        plot.Axes.Bottom.TickGenerator = new ScottPlot.TickGenerators.NumericAutomatic
        {
            LabelFormatter = static step => Text(Math.Pow(ErrorSpread.EndOf(1), step)),
        };
        plot.Axes.Margins(bottom: 0);
        PlotAppearance.ShowLegend(plot, isShown: true);
        PlotAppearance.Save(plot, path);
    }

    private static string Text(double error) => error.ToString("G3", CultureInfo.InvariantCulture);
}
