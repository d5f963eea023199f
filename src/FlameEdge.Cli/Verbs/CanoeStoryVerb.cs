using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Cli.Canoe;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Plots;
using FlameEdge.Collaborative.Bench;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>canoe story</c>: prints the events of a Canoe job, and compares its accuracy with that of the same job without help.
/// </summary>
internal static class CanoeStoryVerb
{
    // A site has recovered at this share of the accuracy that it reaches alone in the end.
    private const double RecoveredShare = 0.95;
    private static readonly int[] s_shown = [1, 2, 3, 5, 10, 20, 40, 80, 150];

    public static Command Create()
    {
        var helped = new Argument<string>("FOLDER") { Description = "results folder of a finished Canoe job" };
        var alone = new Argument<string?>("ALONE")
        {
            Description = "results folder of the same job with canoe.collaborates=false, to compare",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var picture = new Option<string?>("--plot") { Description = "PNG file for a picture of the accuracy over time", HelpName = "FILE" };
        var verb = new Command(
            "story",
            "Show what happened in a Canoe job: which site noticed a change, whom it asked, what it received, and what it gained."
        )
        {
            helped,
            alone,
            picture,
        };
        verb.SetAction(parsed =>
        {
            var story = CanoeStory.Read(parsed.GetValue(helped)!); // The argument is required.
            var other = parsed.GetValue(alone) is { } folder ? CanoeStory.Read(folder) : null;
            WriteReport(story, other, parsed.GetValue(picture), parsed.InvocationConfiguration.Output);
            return ExitCode.Ok;
        });
        return verb;
    }

    private static void WriteReport(CanoeStory story, CanoeStory? alone, string? picture, TextWriter output)
    {
        foreach (var (batch, text) in story.Sentences())
        {
            output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"batch {batch, 3}  {text}"));
        }

        if (story.Target is not { } target)
        {
            output.WriteLine("no site asked for help, and no accuracy was recorded (canoe.scoreEvery)");
            return;
        }

        var mine = story.Curve(target);
        var others = alone?.Curve(target);
        Show(output, mine, others);
        if (others is { Accuracies.Count: > 0 } compared)
        {
            WriteRecovery(output, mine, compared);
        }

        output.WriteLine($"{target}: {story.RequestsOf(target)} requests, packets of {story.PacketBytesOf(target)} bytes in all");
        if (picture is not null)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(picture))!); // A file has a folder.
            LearningCurvePlot.Write(
                picture,
                $"{target}: a world that changes at batch 1",
                "macro accuracy",
                [
                    ("with help", mine.Batches, mine.Accuracies),
                    .. others is { } curve
                        ? [("alone", curve.Batches, curve.Accuracies)]
                        : Array.Empty<(string, IReadOnlyList<double>, IReadOnlyList<double>)>(),
                ],
                "batch after the change",
                isShare: true
            );
            output.WriteLine($"plot: {picture}");
        }
    }

    private static void WriteRecovery(
        TextWriter output,
        (IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) mine,
        (IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) alone
    )
    {
        var goal = RecoveredShare * Measures.Final(alone.Accuracies);
        output.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"accuracy {goal:0.000} is reached with help {When(mine)}, and alone {When(alone)}")
        );

        string When((IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) curve) =>
            Measures.BatchesTo(goal, curve.Accuracies) is var score && score <= curve.Batches.Count
                ? string.Create(CultureInfo.InvariantCulture, $"after batch {curve.Batches[score - 1]}")
                : "never";
    }

    private static void Show(
        TextWriter output,
        (IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) mine,
        (IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies)? alone
    )
    {
        var table = Terminal.Table([.. new[] { "after batch", "with help", alone is null ? null : "alone" }.OfType<string>()]);
        foreach (var batch in s_shown.Where(batch => mine.Batches.Contains(batch)))
        {
            table.AddRow([.. new[] { $"{batch}", At(mine, batch), alone is { } curve ? At(curve, batch) : null }.OfType<string>()]);
        }

        Terminal.Show(output, table);

        static string At((IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) curve, int batch) =>
            curve.Batches.ToList().IndexOf(batch) is var place and >= 0
                ? curve.Accuracies[place].ToString("0.000", CultureInfo.InvariantCulture)
                : "-";
    }
}
