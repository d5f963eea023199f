using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Plots;
using FlameEdge.Cli.Run;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>compare</c>: shows the scores, times and bytes of finished runs side by side.</summary>
internal static class CompareVerb
{
    public static Command Create()
    {
        var folders = new Argument<string[]>("FOLDER")
        {
            Description = "the --out folder of a finished run; the others are compared with the first",
            Arity = ArgumentArity.OneOrMore,
        };
        var picture = new Option<string?>("--plot")
        {
            Description = "a PNG file for the accuracy or the error: the first run as a line, the others dashed",
            HelpName = "FILE",
        };
        var by = new Option<string>("--by")
        {
            Description = "the horizontal axis of --plot: the round, the time so far, or the bytes sent up and down so far",
            DefaultValueFactory = static _ => "round",
        };
        by.AcceptOnlyFromAmong("round", "time", "bytes");
        var verb = new Command("compare", "Show the scores, times and bytes of finished runs side by side.") { folders, picture, by };
        verb.Validators.Add(given =>
        {
            if (given.GetResult(by) is { Implicit: false } && given.GetResult(picture) is null)
            {
                given.AddError("--by chooses the axis of a plot: add --plot FILE");
            }
        });
        verb.SetAction(parsed =>
        {
            List<(string Name, JobResult Result)> runs =
            [
                .. FileSearch.ExpandPatterns(parsed.GetValue(folders)!).Select(folder => (folder.TrimEnd('/', '\\'), ResultIn(folder))),
            ]; // The argument is required.
            var output = parsed.InvocationConfiguration.Output;
            Terminal.Show(output, TableOf(runs));
            RunCosts.WriteChannels(output, runs);
            if (parsed.GetValue(picture) is { } file)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(file))!); // A file has a folder.
                Plot(file, runs, parsed.GetValue(by)!); // The option has a default.
                output.WriteLine($"plot: {file}");
            }

            return ExitCode.Ok;
        });
        return verb;
    }

    private static JobResult ResultIn(string folder)
    {
        var path = Path.Combine(folder, "result.json");
        return !File.Exists(path) && File.Exists(Path.Combine(folder, "model.parameters"))
            ? throw new DatasetException(
                $"{folder} has a model, but no result.json, which 'job show --out' does not write. "
                    + "For a job on a fleet, copy results/JOB from the state folder of the agent that ran its top aggregator."
            )
            : JobResult.Read(path);
    }

    private static void Plot(string file, List<(string Name, JobResult Result)> runs, string by)
    {
        var what = MeasureOf(runs);
        var axis = CostAxis.Of(by, runs.ConvertAll(static run => run.Result));
        var end = runs.Max(run => axis.Places(run.Result).LastOrDefault());
        LearningCurvePlot.Write(
            file,
            $"{what} by {by}",
            what,
            [.. runs.Select(run => CurveOf(run, axis, end))],
            axis.Label,
            isShare: what == "accuracy"
        );
    }

    private static Table TableOf(List<(string Name, JobResult Result)> runs)
    {
        var table = Terminal.Table("run", MeasureOf(runs), "loss", "rows", "rounds", "sent up", "sent down", "time");
        foreach (var (name, result) in runs)
        {
            var last = result.Rounds.Count > 0 ? result.Rounds[^1] : null;
            table.AddRow(
                Terminal.Cell(name),
                last?.Numbers is { } numbers ? Terminal.Cell(NumberTable.Errors(numbers))
                    : last?.Metrics is { } metrics ? Terminal.Cell(Figures.OfLoop(last.Accuracy, null, metrics, null))
                    : Figures.Score(last?.Accuracy),
                Figures.Score(last?.Loss),
                Figures.Rows(last),
                $"{result.Rounds.Count(static round => round.Round > 0)}",
                Figures.Bytes(result.Rounds.Sum(RunCosts.Up)),
                Figures.Bytes(result.Rounds.Sum(RunCosts.Down)),
                Figures.Seconds(RunCosts.SecondsUntil(result).LastOrDefault())
            );
        }

        return table;
    }

    // The name of the measure in the table and in the picture.
    private static string MeasureOf(List<(string Name, JobResult Result)> runs) =>
        runs.TrueForAll(IsOfNumbers) ? "error"
        : runs.Exists(run =>
            IsOfNumbers(run)
            || run.Result.Rounds.Any(static round => round is { EvaluationRows: not null, Accuracy: null } or { Metrics: not null })
        )
            ? "score"
        : "accuracy";

    private static bool IsOfNumbers((string Name, JobResult Result) run) =>
        run.Result.Rounds.Any(static round => round.Numbers is not null);

    // Of several values, only the error of the first is drawn. An own loop without an accuracy gets its first metric, or its loss.
    private static double? ScoreOf(RoundResult round) =>
        NumberSummary.Brief(round.Numbers ?? []) is [var first, ..]
            ? first.Mae
            : round.Accuracy ?? round.Metrics?.Values.Cast<double?>().FirstOrDefault() ?? round.Loss;

    // A run of one round is a baseline, such as an untrained model. It is drawn as a level line to the end of the axis.
    private static (string Name, IReadOnlyList<double> Places, IReadOnlyList<double> Accuracies) CurveOf(
        (string Name, JobResult Result) run,
        CostAxis axis,
        double end
    )
    {
        List<(double Place, double Accuracy)> points =
        [
            .. run
                .Result.Rounds.Zip(axis.Places(run.Result))
                .Where(static one => ScoreOf(one.First) is not null)
                .Select(static one => (one.Second, ScoreOf(one.First)!.Value)),
        ]; // Rounds without a score were filtered out, so the score is not null.
        if (points is [var only])
        {
            points.Add((end, only.Accuracy));
        }

        return (Path.GetFileName(run.Name), [.. points.Select(point => point.Place)], [.. points.Select(point => point.Accuracy)]);
    }
}
