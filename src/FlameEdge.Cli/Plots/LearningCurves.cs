using FlameEdge.Rounds;
using FlameEdge.Running;

namespace FlameEdge.Cli.Plots;

/// <summary>The pictures of a result: one for each kind of figure that it has.</summary>
internal static class LearningCurves
{
    /// <summary>Each picture's file name, and the action that writes it to a path.</summary>
    public static IEnumerable<(string Name, Action<string> Write)> Of(JobResult result) =>
        [
            .. Curve(result, "accuracy", round => round.Accuracy, isShare: true, MostFrequentShare(result.Rounds)),
            .. Curve(result, "loss", round => round.Loss),
            .. Metrics(result),
            .. Confusion(result),
            .. NumberPlots.Of(result.Title, result.Rounds),
            .. Importance(result),
        ];

    private static IEnumerable<(string Name, Action<string> Write)> Metrics(JobResult result) =>
        from metric in PlotNames.OfMetrics(result.Rounds)
        from curve in Curve(result, metric.Name, round => OwnMetrics.ValueOf(round, metric.Name))
        select (metric.File, curve.Write);

    private static IEnumerable<(string Name, Action<string> Write)> Curve(
        JobResult result,
        string what,
        Func<RoundResult, double?> value,
        bool isShare = false,
        double? mostFrequent = null
    )
    {
        var points = result.Rounds.Where(round => value(round) is not null).ToList();
        if (points is [] or [{ Round: 0 }])
        {
            yield break;
        }

        double[] rounds = [.. points.Select(round => (double)round.Round)];
        double[] values = [.. points.Select(value).OfType<double>()];
        List<(string, IReadOnlyList<double>, IReadOnlyList<double>)> lines = [("model", rounds, values)];
        if (mostFrequent is { } level)
        {
            lines.Add(("most frequent class", rounds, Array.ConvertAll(rounds, _ => level)));
        }

        var title = $"{result.Title}: {what} by round";
        yield return ($"{what}.png", path => LearningCurvePlot.Write(path, title, $"{what}{RowsOf(points)}", lines, "round", isShare));
    }

    // The accuracy of a model that always predicts the most frequent class. Only the last round has the row count of each class.
    private static double? MostFrequentShare(IReadOnlyList<RoundResult> rounds) =>
        rounds is [.., { Matrix: { Rows: > 0 } matrix }] ? (double)matrix.Classes.Max(static one => one.Rows) / matrix.Rows : null;

    // Records of earlier versions lack the number of rows. It varies if agents join and leave.
    private static string RowsOf(List<RoundResult> points)
    {
        var rows = points.Select(round => round.EvaluationRows).OfType<int>().Distinct().Order().ToList();
        return rows switch
        {
            [] => string.Empty,
            [var one] => $" on {one} rows",
            [var least, .., var most] => $" on {least} to {most} rows",
        };
    }

    private static IEnumerable<(string Name, Action<string> Write)> Confusion(JobResult result)
    {
        if (result.Rounds is [.., { Matrix: { HasCounts: true } matrix }])
        {
            yield return ("confusion.png", path => ConfusionPlot.Write(path, $"{result.Title}: scored on {matrix.Rows} rows", matrix));
        }
    }

    private static IEnumerable<(string Name, Action<string> Write)> Importance(JobResult result)
    {
        if (result.Importance is { Count: > 0 } importance)
        {
            yield return (RunResults.ImportanceFile, path => ImportancePlot.Write(path, result.Title, importance));
        }
    }
}
