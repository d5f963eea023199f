using FlameEdge.Agent.Running;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>Writes a table of a result's last rounds, and the model's scores for each class or measured value.</summary>
internal static class ResultTable
{
    private const int Rows = 20;
    private const int MetricsShown = 2;

    public static void Write(TextWriter output, JobResult result)
    {
        // The last rounds tell nothing about a model that an early stop has chosen, and round 0 learns nothing.
        if (result.Rounds is not [.., { BestRound: not null } or { Round: 0 }])
        {
            WriteRounds(output, result);
        }

        if (result.Rounds is [.., { Matrix: { } matrix }])
        {
            ClassTable.Write(output, matrix);
        }

        NumberTable.Write(output, result.Rounds is [.., { Numbers: var numbers }] ? numbers : null);
    }

    private static void WriteRounds(TextWriter output, JobResult result)
    {
        var scores = ScoresOf(result.Rounds);
        var table = Terminal.Table(["round", .. scores.Select(static score => score.Title), "rows", "counted", "up", "down", "time"]);
        foreach (var round in result.Rounds.TakeLast(Rows))
        {
            var counted = round.Verdicts.Count(verdict => verdict.Verdict == Verdict.Counted);
            table.AddRow([
                $"{round.Round}",
                .. scores.Select(score => score.Text(round)),
                Figures.Rows(round),
                $"{counted}/{round.Verdicts.Count}",
                Figures.Bytes(round.BytesUp),
                Figures.Bytes(round.BytesDown),
                Figures.Seconds(round.Seconds),
            ]);
        }

        Terminal.Show(output, table);
    }

    // An own loop may give other numbers in place of an accuracy. The line after the table has all of them.
    private static List<(string Title, Func<RoundResult, string> Text)> ScoresOf(IReadOnlyList<RoundResult> rounds)
    {
        List<(string, Func<RoundResult, string>)> scores = [];
        if (rounds.Any(static round => round.Numbers is not null))
        {
            scores.Add(("error", static round => Terminal.Cell(NumberTable.Errors(round.Numbers))));
        }
        else if (rounds.Any(static round => round.Accuracy is not null) || rounds.All(static round => round.EvaluationRows is null))
        {
            scores.Add(("accuracy", static round => Figures.Score(round.Accuracy)));
        }

        if (scores.Count > 0 || rounds.Any(static round => round.Loss is not null))
        {
            scores.Add(("loss", static round => Figures.Score(round.Loss)));
        }

        foreach (var name in OwnMetrics.NamesIn(rounds).Take(MetricsShown))
        {
            scores.Add((Terminal.Cell(name), round => OwnMetrics.TextOf(OwnMetrics.ValueOf(round, name))));
        }

        return scores;
    }
}
