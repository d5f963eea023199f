using FlameEdge.Agent.Running;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>Writes a table of a result's last rounds, and the model's scores for each class or measured value.</summary>
internal static class ResultTable
{
    private const int Rows = 20;

    public static void Write(TextWriter output, JobResult result)
    {
        // The last rounds tell nothing about a model that an early stop has chosen.
        if (result.Rounds is not [.., { BestRound: not null }])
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
        var isNumber = result.Rounds.Any(static round => round.Numbers is not null);
        var table = Terminal.Table("round", isNumber ? "error" : "accuracy", "loss", "rows", "counted", "up", "down", "time");
        foreach (var round in result.Rounds.TakeLast(Rows))
        {
            var counted = round.Verdicts.Count(verdict => verdict.Verdict == Verdict.Counted);
            table.AddRow(
                $"{round.Round}",
                isNumber ? Terminal.Cell(NumberTable.Errors(round.Numbers)) : Figures.Score(round.Accuracy),
                Figures.Score(round.Loss),
                $"{round.EvaluationRows?.ToString() ?? "-"}",
                $"{counted}/{round.Verdicts.Count}",
                Figures.Bytes(round.BytesUp),
                Figures.Bytes(round.BytesDown),
                Figures.Seconds(round.Seconds)
            );
        }

        Terminal.Show(output, table);
    }
}
