using FlameEdge.Files;
using ScottPlot;
using SkiaSharp;

namespace FlameEdge.Cli.Plots;

/// <summary>The look that all our pictures share.</summary>
internal static class PlotAppearance
{
    private static readonly Color s_ink = Color.FromHex("#333333");

    /// <summary>A plot with our font.</summary>
    public static Plot Begin()
    {
        PlotFont.Ensure();
        return new Plot();
    }

    /// <summary>Sets the title and the axis labels, and styles the axes and the grid.</summary>
    public static void Label(Plot plot, string title, string xLabel, string yLabel)
    {
        plot.Title(title);
        plot.XLabel(xLabel);
        plot.YLabel(yLabel);
        plot.Axes.Title.Label.FontSize = 20;
        foreach (var axis in new IAxis[] { plot.Axes.Bottom, plot.Axes.Left })
        {
            axis.Label.FontSize = 16;
            axis.Label.Bold = false;
            axis.TickLabelStyle.FontSize = 14;
        }

        plot.Axes.Left.MinimumSize = 76;
        plot.Axes.Bottom.MinorTickStyle.Length = 0;
        plot.Axes.Left.MinorTickStyle.Length = 0;
        plot.Axes.Color(s_ink);
        plot.Font.Set(PlotFont.Name);
        plot.Axes.Right.FrameLineStyle.Width = 0;
        plot.Axes.Top.FrameLineStyle.Width = 0;
        plot.Grid.MajorLineColor = Colors.Black.WithAlpha(.08);
    }

    /// <summary>
    /// Ends the axis of shares at 1, and shows a range of at least 0.1. A difference of one row in a thousand should not look large.
    /// </summary>
    public static void EndAtOne(Plot plot)
    {
        plot.Axes.AutoScale();
        plot.Axes.SetLimitsY(Math.Clamp(plot.Axes.GetLimits().Bottom, -0.05, 0.9), 1);
    }

    /// <summary>Shows the legend beside the plot, or hides it.</summary>
    public static void ShowLegend(Plot plot, bool isShown)
    {
        if (!isShown)
        {
            plot.HideLegend();
            return;
        }

        plot.ShowLegend(Edge.Right);
        plot.Legend.FontName = PlotFont.Name;
        plot.Legend.FontSize = 14;
        plot.Legend.OutlineWidth = 0;
        plot.Legend.ShadowColor = Colors.Transparent;
    }

    /// <summary>Writes a PNG of the usual size.</summary>
    public static void Save(Plot plot, string path)
    {
        using var surface = SKSurface.Create(new SKImageInfo(LearningCurvePlot.Width, LearningCurvePlot.Height));
        plot.Render(surface.Canvas, LearningCurvePlot.Width, LearningCurvePlot.Height);
        Save(surface, path);
    }

    /// <summary>Writes a PNG. Plots have few colours, so filters would only cost time: more than a small job needs to learn.</summary>
    public static void Save(SKSurface surface, string path)
    {
        using var pixels = surface.PeekPixels();
        using var png = pixels.Encode(new SKPngEncoderOptions(SKPngEncoderFilterFlags.NoFilters, zLibLevel: 3))
            ?? throw new IOException($"{path} cannot be drawn; free some memory");
        BusyFile.Retry(() => File.WriteAllBytes(path, png.AsSpan()));
    }
}
