using System.Globalization;
using FlameEdge.Cli.Plots;
using FlameEdge.Collaborative.Bench;
using ScottPlot;

namespace FlameEdge.Cli.Canoe;

/// <summary>The pictures of a Canoe report.</summary>
internal static class CanoePlots
{
    private static readonly string[] s_lanes = ["verdict", "packet", "request", "drift"];

    /// <summary>Plots the mean accuracy over seeds after each batch, with its 95 % interval. The change is at batch 0.</summary>
    public static void Accuracy(string path, IReadOnlyList<StreamFigures> methods)
    {
        using var plot = PlotAppearance.Begin();
        Curve(plot, 0, "isolated", [.. methods[0].Seeds.Select(seed => (seed.Before, seed.Isolated))]);
        foreach (var (index, method) in methods.Index())
        {
            Curve(plot, index + 1, method.Method, [.. method.Seeds.Select(seed => (seed.Before, seed.Method))]);
        }

        var change = plot.Add.VerticalLine(0.5, 1.5f, Colors.Black.WithAlpha(.6), LinePattern.Dashed);
        change.Text = "change";
        PlotAppearance.Label(
            plot,
            $"{methods[0].Dataset}, {methods[0].Workload}: accuracy, mean of {methods[0].Seeds.Count} seeds and its 95 % interval",
            "batch after the change",
            "macro accuracy"
        );
        PlotAppearance.EndAtOne(plot);
        PlotAppearance.ShowLegend(plot, isShown: true);
        PlotAppearance.Save(plot, path);
    }

    /// <summary>Bytes of each method as bars on a logarithmic scale.</summary>
    public static void Bytes(string path, string title, IReadOnlyList<(string Method, double Bytes)> methods)
    {
        using var plot = PlotAppearance.Begin();
        foreach (var (index, (_, bytes)) in methods.Index())
        {
            var height = Math.Log10(Math.Max(1, bytes));
            plot.Add.Bar(
                new Bar
                {
                    Position = index,
                    Value = height,
                    FillColor = Palette.Default.GetColor(0),
                }
            );
            var text = plot.Add.Text(Short(bytes), index, height);
            text.LabelAlignment = Alignment.LowerCenter;
            text.LabelFontSize = 14;
            text.LabelFontName = PlotFont.Name;
        }

        PlotAppearance.Label(plot, title, "", "bytes");
        plot.Axes.Bottom.TickGenerator = new ScottPlot.TickGenerators.NumericManual(
            [.. methods.Select((_, i) => (double)i)],
            [.. methods.Select(method => method.Method)]
        );
        plot.Axes.Bottom.TickLabelStyle.Rotation = 35;
        plot.Axes.Bottom.TickLabelStyle.Alignment = Alignment.MiddleLeft;
        plot.Axes.Bottom.MinimumSize = 170;
        plot.Axes.Right.MinimumSize = 90;
        var top = Math.Ceiling(methods.Max(method => Math.Log10(Math.Max(1, method.Bytes)))) + 1;
        double[] powers = [.. Enumerable.Range(0, (int)top + 1).Select(power => (double)power)];
        plot.Axes.Left.TickGenerator = new ScottPlot.TickGenerators.NumericManual(
            powers,
            [.. powers.Select(power => Short(Math.Pow(10, power)))]
        );
        plot.Axes.SetLimits(-0.7, methods.Count - 0.3, 0, top);
        PlotAppearance.ShowLegend(plot, isShown: false);
        PlotAppearance.Save(plot, path);
    }

    /// <summary>Plots the drifts, requests, packets and verdicts of one seed, by batch.</summary>
    public static void Timeline(string path, StreamFigures figures, SeedFigures seed)
    {
        using var plot = PlotAppearance.Begin();
        foreach (var (lane, kind) in s_lanes.Index())
        {
            var last = double.NegativeInfinity;
            var stacked = 0;
            foreach (var line in seed.Story.Where(line => line.Kind == kind))
            {
                plot.Add.Marker(line.Batch, lane, MarkerShape.FilledCircle, 11, Palette.Default.GetColor(lane));
                // Nearby labels would overlap. Up to three are stacked, and further events get only a dot.
                stacked = line.Batch - last < 25 ? stacked + 1 : 0;
                if (stacked == 0)
                {
                    last = line.Batch;
                }

                if (stacked > 2)
                {
                    continue;
                }

                var text = plot.Add.Text(line.Text, line.Batch + 0.3, lane + 0.34 - (0.16 * stacked));
                text.LabelFontSize = 12;
                text.LabelFontName = PlotFont.Name;
            }
        }

        PlotAppearance.Label(
            plot,
            $"{figures.Dataset}, {figures.Workload}, {figures.Method}: what happened, seed {seed.Seed}",
            "batch after the change",
            ""
        );
        plot.Axes.Left.TickGenerator = new ScottPlot.TickGenerators.NumericManual([.. s_lanes.Select((_, lane) => (double)lane)], s_lanes);
        plot.Axes.SetLimits(
            0,
            Math.Max(
                20,
                seed.Story.Count == 0
                    ? 0
                    : seed.Story.Where(line => line.Kind != "drift").Select(line => line.Batch).DefaultIfEmpty(0).Max() + 15
            ),
            -0.6,
            s_lanes.Length - 0.4
        );
        PlotAppearance.ShowLegend(plot, isShown: false);
        PlotAppearance.Save(plot, path);
    }

    private static void Curve(
        Plot plot,
        int colour,
        string name,
        IReadOnlyList<(IReadOnlyList<double> Before, IReadOnlyList<double> After)> seeds
    )
    {
        var before = seeds.Min(seed => seed.Before.Count);
        var count = before + seeds.Min(seed => seed.After.Count);
        var xs = new double[count];
        var means = new double[count];
        var lows = new double[count];
        var highs = new double[count];
        for (var i = 0; i < count; i++)
        {
            double[] values = [.. seeds.Select(seed => i < before ? seed.Before[seed.Before.Count - before + i] : seed.After[i - before])];
            var mean = values.Average();
            var error =
                values.Length < 2
                    ? 0
                    : 1.96 * Math.Sqrt(values.Sum(value => (value - mean) * (value - mean)) / (values.Length - 1) / values.Length);
            xs[i] = i - before + 1;
            means[i] = mean;
            lows[i] = mean - error;
            highs[i] = mean + error;
        }

        var shade = plot.Add.FillY(xs, lows, highs);
        shade.FillColor = Palette.Default.GetColor(colour).WithAlpha(.15);
        shade.LineWidth = 0;
        var line = plot.Add.Scatter(xs, means);
        line.LegendText = name;
        line.Color = Palette.Default.GetColor(colour);
        line.LineWidth = 2.2f;
        line.MarkerSize = 0;
    }

    private static string Short(double bytes) =>
        bytes switch
        {
            >= 1e6 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.#} MB"),
            >= 1e3 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e3:0.#} kB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{bytes:0} B"),
        };
}
