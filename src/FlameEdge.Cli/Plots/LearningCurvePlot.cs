using System.Globalization;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>
/// Draws a job's learning curves as a PNG file of 960 x 600 pixels. Each series is one line, and all but the first are dashed.
/// </summary>
internal static class LearningCurvePlot
{
    /// <summary>Width of the picture in pixels.</summary>
    public const int Width = 960;

    /// <summary>Height of the picture in pixels.</summary>
    public const int Height = 600;

    /// <summary>Writes the picture, and replaces an existing file.</summary>
    /// <param name="path">The PNG file; its folder must exist.</param>
    /// <param name="title">The title above the picture.</param>
    /// <param name="yLabel">The label of the vertical axis, for example <c>test accuracy</c>.</param>
    /// <param name="series">
    /// The name, rounds and values of each line. Rounds and values must have the same length. A value that is not finite leaves a gap.
    /// </param>
    /// <param name="xLabel">The label of the horizontal axis, which has ticks at whole numbers.</param>
    /// <param name="isShare">True for values that cannot exceed 1. The vertical axis then ends at 1.</param>
    /// <exception cref="ArgumentException">A series has different numbers of rounds and values.</exception>
    public static void Write(
        string path,
        string title,
        string yLabel,
        IReadOnlyList<(string Name, IReadOnlyList<double> Xs, IReadOnlyList<double> Ys)> series,
        string xLabel = "round",
        bool isShare = false
    )
    {
        using var plot = PlotAppearance.Begin();
        foreach (var (index, (name, xs, ys)) in series.Index())
        {
            AddLine(plot, index, name, xs, ys);
        }

        PlotAppearance.Label(plot, title, xLabel, yLabel);
        if (isShare)
        {
            PlotAppearance.EndAtOne(plot);
            NameStart(plot, yLabel);
        }

        Scale(plot, series);
        PlotAppearance.ShowLegend(plot, isShown: series.Count > 1);
        PlotAppearance.Save(plot, path);
    }

    // An axis that does not start at 0 makes small gains look large.
    private static void NameStart(Plot plot, string yLabel)
    {
        if (plot.Axes.GetLimits().Bottom is var start and > 0)
        {
            plot.Axes.Left.Label.Text = string.Create(CultureInfo.InvariantCulture, $"{yLabel} (axis from {start:0.00})");
        }
    }

    private static void AddLine(Plot plot, int index, string name, IReadOnlyList<double> xs, IReadOnlyList<double> ys)
    {
        if (xs.Count != ys.Count)
        {
            throw new ArgumentException($"series '{name}' has {xs.Count} rounds but {ys.Count} values", nameof(xs));
        }

        var line = plot.Add.Scatter(xs.ToArray(), Array.ConvertAll(ys.ToArray(), y => double.IsFinite(y) ? y : double.NaN));
        line.LegendText = name;
        line.Color = Palette.Default.GetColor(index);
        line.LineWidth = 2.5f;

        // The first series is the main one, and the others are for comparison.
        line.LinePattern = index == 0 ? LinePattern.Solid : LinePattern.Dashed;

        // Markers are drawn only if there are few enough to distinguish.
        line.MarkerSize = xs.Count <= 40 ? 6 : 0;
    }

    private static void Scale(Plot plot, IReadOnlyList<(string Name, IReadOnlyList<double> Xs, IReadOnlyList<double> Ys)> series)
    {
        // Rounds are whole numbers, so there are no ticks between them.
        plot.Axes.Bottom.TickGenerator = new ScottPlot.TickGenerators.NumericAutomatic { IntegerTicksOnly = true };
        var rounds = series.SelectMany(line => line.Xs).Where(double.IsFinite).ToList();
        if (rounds.Count > 0 && rounds.Min() == rounds.Max())
        {
            plot.Axes.SetLimitsX(rounds[0] - 1, rounds[0] + 1);
        }
    }
}
