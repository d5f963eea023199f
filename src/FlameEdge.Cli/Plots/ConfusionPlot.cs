using System.Globalization;
using FlameEdge.Rounds;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>
/// Draws a confusion matrix as a PNG file. Each class has a row of cells, coloured by the share of its rows with each predicted class.
/// </summary>
internal static class ConfusionPlot
{
    // With more classes the figures would be unreadable, so only colours are shown.
    private const int MaxLabelled = 20;
    private const int LongestName = 14;

    /// <summary>Writes the picture, and replaces an existing file.</summary>
    /// <param name="path">The PNG file; its folder must exist.</param>
    /// <param name="title">The title above the picture.</param>
    /// <param name="matrix">A matrix with counts for each pair of classes.</param>
    public static void Write(string path, string title, ConfusionMatrix matrix)
    {
        using var plot = PlotAppearance.Begin();
        var size = matrix.Classes.Count;
        var shares = new double[size, size];
        for (var actual = 0; actual < size; actual++)
        {
            for (var predicted = 0; predicted < size; predicted++)
            {
                shares[actual, predicted] = (double)matrix[actual, predicted] / Math.Max(1, matrix.Classes[actual].Rows);
            }
        }

        // The first class is at the top, as in the table. Cells are centred on whole numbers.
        var cells = plot.Add.Heatmap(shares);
        cells.Colormap = new ScottPlot.Colormaps.Blues().Reversed(); // Empty cells are white.
        cells.ManualRange = new(0, 1);
        PlotAppearance.Label(plot, title, "taken for", "class");
        if (size <= MaxLabelled)
        {
            AddCounts(plot, matrix, shares);
            var names = matrix.Classes.Select(one => Short(one.Name)).ToArray();
            double[] places = [.. Enumerable.Range(0, size).Select(index => (double)index)];
            plot.Axes.Bottom.SetTicks(places, names);
            plot.Axes.Left.SetTicks([.. places.Reverse()], names);
        }

        plot.HideGrid();
        plot.Axes.SetLimits(-0.5, size - 0.5, -0.5, size - 0.5);
        PlotAppearance.ShowLegend(plot, isShown: false);
        PlotAppearance.Save(plot, path);
    }

    private static void AddCounts(Plot plot, ConfusionMatrix matrix, double[,] shares)
    {
        var size = matrix.Classes.Count;
        for (var cell = 0; cell < size * size; cell++)
        {
            var actual = cell / size;
            var predicted = cell % size;
            var text = plot.Add.Text(matrix[actual, predicted].ToString(CultureInfo.InvariantCulture), predicted, size - 1 - actual);
            text.LabelAlignment = Alignment.MiddleCenter;
            text.LabelFontName = PlotFont.Name;
            text.LabelFontSize = size <= 10 ? 16 : 10;
            text.LabelFontColor = shares[actual, predicted] > 0.5 ? Colors.White : Colors.Black;
        }
    }

    private static string Short(string name) => name.Length <= LongestName ? name : $"{name[..(LongestName - 1)]}…";
}
