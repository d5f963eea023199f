using FlameEdge.Agent.Running;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>Draws the feature importance of trees as a PNG file, with a bar for each feature and the largest at the top.</summary>
internal static class ImportancePlot
{
    private const int MaxBars = 20;
    private const int LongestName = 40;
    private const double Percent = 100;

    // Room for the figure after the longest bar.
    private const double AxisByLargest = 1.12;

    // The axis has room for at least this many bars, because a few bars would be very thick.
    private const int MinPlaces = 6;
    private const int FigureSize = 14;

    /// <summary>Writes the picture, and replaces an existing file.</summary>
    /// <param name="path">The PNG file; its folder must exist.</param>
    /// <param name="job">Name of the job, for the title.</param>
    /// <param name="importance">The features, the largest share first.</param>
    public static void Write(string path, string job, IReadOnlyList<FeatureShare> importance)
    {
        using var plot = PlotAppearance.Begin();
        var shown = importance.Take(MaxBars).ToList();
        double[] places = [.. shown.Select(static (_, index) => (double)-index)];
        var bars = plot.Add.Bars(shown.Zip(places, BarOf).ToArray());
        bars.Horizontal = true;
        bars.ValueLabelStyle.FontName = PlotFont.Name;
        bars.ValueLabelStyle.FontSize = FigureSize;
        var part = importance.Count > MaxBars ? $", the largest {MaxBars} of {importance.Count} features" : string.Empty;
        PlotAppearance.Label(plot, $"{job}: what the trees learned from", $"share of all gains in %{part}", string.Empty);
        plot.Axes.Left.SetTicks(places, [.. shown.Select(static one => PlainText.Cut(PlainText.Of(one.Feature), LongestName))]);
        var largest = shown.Select(static one => one.Share * Percent).Append(1).Max();
        plot.Axes.SetLimits(0, largest * AxisByLargest, 0.5 - Math.Max(shown.Count, MinPlaces), 0.5);
        plot.Grid.YAxisStyle.IsVisible = false;
        PlotAppearance.ShowLegend(plot, isShown: false);
        PlotAppearance.Save(plot, path);
    }

    private static Bar BarOf(FeatureShare feature, double place) =>
        new()
        {
            Position = place,
            Value = feature.Share * Percent,
            Label = Figures.Percent(feature.Share),
            FillColor = Palette.Default.GetColor(0),
            LineWidth = 0,
        };
}
