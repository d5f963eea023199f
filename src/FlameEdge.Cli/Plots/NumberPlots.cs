using FlameEdge.Rounds;
using FlameEdge.Running;
using ScottPlot;

namespace FlameEdge.Cli.Plots;

/// <summary>Plots for measured values: the error by round next to simple baselines, and predicted against measured values.</summary>
internal static class NumberPlots
{
    // More tick labels would overlap.
    private const int MaxTicks = 9;

    /// <summary>
    /// Each picture's file name, and the action that writes it to a path. With several values, each has its own pictures, such as
    /// <c>error-power.png</c>.
    /// </summary>
    public static IEnumerable<(string Name, Action<string> Write)> Of(string title, IReadOnlyList<RoundResult> rounds)
    {
        var all = rounds is [.., { Numbers: { } numbers }] ? numbers : [];
        var last = NumberSummary.Brief(all);
        if (all.Count > last.Count || all is [{ Class: not null }, ..])
        {
            yield return ("labels.png", path => LabelPlot.Write(path, title, all));
        }

        if (all is [{ Spread: { } spread, Limit: { } limit }])
        {
            yield return ("limit.png", path => LimitPlot.Write(path, title, spread, limit));
        }

        foreach (var (index, number) in last.Index())
        {
            var (errors, predicted) = PlotNames.OfNumber(last, index);
            yield return (errors, path => WriteErrors(path, title, index, rounds));
            if (number.Matrix is { HasCounts: true } matrix)
            {
                yield return (predicted, path => WritePredicted(path, title, number, matrix));
            }
        }
    }

    private static void WriteErrors(string path, string title, int index, IReadOnlyList<RoundResult> rounds)
    {
        List<(double Round, NumberScore Score)> points =
        [
            .. from round in rounds
            let scores = NumberSummary.Brief(round.Numbers ?? [])
            where scores.Count > index
            select ((double)round.Round, scores[index]),
        ];
        var newest = points[^1].Score;
        List<(string Name, IReadOnlyList<double> Xs, IReadOnlyList<double> Ys)> lines =
        [
            Line("model", static score => score.Mae),
            Line(newest.Class is null ? "the mean" : "most frequent answer", static score => score.Mean?.Mae),
        ];
        if (newest.Last is not null)
        {
            lines.Add(Line("the last value", static score => score.Last?.Mae));
        }

        LearningCurvePlot.Write(
            path,
            $"{title}: error by round",
            $"mean error in {newest.Label}{(newest.Unit is null ? string.Empty : $" [{newest.Unit}]")} on {newest.Rows} rows",
            lines
        );

        (string, IReadOnlyList<double>, IReadOnlyList<double>) Line(string name, Func<NumberScore, double?> error) =>
            (name, [.. points.Select(static point => point.Round)], [.. points.Select(point => error(point.Score) ?? double.NaN)]);
    }

    private static void WritePredicted(string path, string title, NumberScore number, ConfusionMatrix matrix)
    {
        using var plot = PlotAppearance.Begin();
        var size = matrix.Classes.Count;
        var cells = new double[size, size];
        for (var cell = 0; cell < size * size; cell++)
        {
            // The measured value rises upwards, so a good model shows a rising line. Square roots keep rare values visible.
            cells[size - 1 - (cell / size), cell % size] = Math.Sqrt(matrix[cell / size, cell % size]);
        }

        plot.Add.Heatmap(cells).Colormap = new ScottPlot.Colormaps.Blues().Reversed(); // Empty cells are white.
        plot.Add.Line(-0.5, -0.5, size - 0.5, size - 0.5).LinePattern = LinePattern.Dotted;
        var unit = number.Unit is null ? string.Empty : $" [{number.Unit}]";
        PlotAppearance.Label(plot, $"{title}: {number.Label} on {number.Rows} rows", $"predicted{unit}", $"measured{unit}");
        var (first, last) = UsedSteps(matrix);
        int[] ticks =
        [
            .. Enumerable
                .Range(first, last - first + 1)
                .Where(step => step < size - 1 && (step - first) % (((last - first) / MaxTicks) + 1) == 0),
        ];
        double[] places = [.. ticks.Select(static step => step + 0.5)];
        string[] names = [.. ticks.Select(step => UpperLimit(matrix.Classes[step].Name))];
        plot.Axes.Bottom.SetTicks(places, names);
        plot.Axes.Left.SetTicks(places, names);
        plot.HideGrid();
        plot.Axes.SetLimits(first - 0.5, last + 0.5, first - 0.5, last + 0.5);
        PlotAppearance.ShowLegend(plot, isShown: false);
        PlotAppearance.Save(plot, path);
    }

    // Empty steps at either end are left out.
    private static (int First, int Last) UsedSteps(ConfusionMatrix matrix)
    {
        int[] used =
        [
            .. matrix.Classes.Index().Where(static step => step.Item.Rows + step.Item.Predicted > 0).Select(static step => step.Index),
        ];
        return (used[0], used[^1]);
    }

    // Steps are called "≤ 20", "20 to 40" and so on.
    private static string UpperLimit(string name) => name.Split(' ')[^1];
}
