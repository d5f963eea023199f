using FlameEdge.Rounds;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>Draws the error of each of many values, or of several classes, beside that of a constant answer.</summary>
internal static class LabelPlot
{
    // More names would overlap.
    private const int MaxTicks = 12;

    public static void Write(string path, string title, IReadOnlyList<NumberScore> scores)
    {
        using var plot = PlotAppearance.Begin();
        var areClasses = scores[0].Class is not null;
        var hasOneUnit = scores.All(score => score.Unit == scores[0].Unit);
        AddBars(0, "model", static score => score.Mae);
        AddBars(1, areClasses ? "most frequent answer" : "the mean", static score => score.Mean?.Mae ?? 0);
        var unit =
            !hasOneUnit ? " [times the mean's]"
            : scores[0].Unit is { } own ? $" [{own}]"
            : string.Empty;
        var measure = areClasses ? "share of wrong answers" : $"mean error{unit}";
        PlotAppearance.Label(plot, $"{title}: error by label", string.Empty, $"{measure} on {scores[0].Rows} rows");
        var named = scores.Index().Where(score => score.Index % (((scores.Count - 1) / MaxTicks) + 1) == 0).ToList();
        plot.Axes.Bottom.SetTicks(
            [.. named.Select(static score => (double)score.Index)],
            [.. named.Select(static score => score.Item.Label)]
        );
        plot.Axes.Margins(bottom: 0);
        PlotAppearance.ShowLegend(plot, isShown: true);
        PlotAppearance.Save(plot, path);

        void AddBars(int side, string name, Func<NumberScore, double> error)
        {
            var bars = scores.Select(
                (score, at) =>
                    new Bar
                    {
                        Position = at - 0.2 + (0.4 * side),
                        Size = 0.4,
                        Value = error(score) / (!hasOneUnit && score.Mean is { Mae: > 0 } mean ? mean.Mae : 1),
                        FillColor = Palette.Default.GetColor(side),
                        LineWidth = 0,
                    }
            );
            plot.Add.Bars(bars.ToList()).LegendText = name;
        }
    }
}
