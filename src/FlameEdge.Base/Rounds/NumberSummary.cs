using FlameEdge.Topology;

namespace FlameEdge.Rounds;

/// <summary>Joins the scores of many labels into one, for messages, tables and the records of earlier rounds.</summary>
internal static class NumberSummary
{
    /// <summary>A few scores as they are, or else their summary.</summary>
    public static IReadOnlyList<NumberScore> Brief(IReadOnlyList<NumberScore> scores) =>
        scores.Count > LabelSpec.FewCount ? [Of(scores)] : scores;

    /// <summary>The mean errors of at least one label. Labels of different units are compared with the error of their own mean.</summary>
    public static NumberScore Of(IReadOnlyList<NumberScore> scores)
    {
        var hasOneUnit = scores.All(score => score.Unit == scores[0].Unit);
        var label = scores.Count == 1 ? scores[0].Label : $"{scores[0].Label} to {scores[^1].Label}";
        var error = ErrorOf(static score => new(score.Mae, score.Rmse)) ?? new(0, 0);
        var unit = hasOneUnit ? scores[0].Unit : "times the mean's";
        return new(label, unit, scores[0].Rows, error.Mae, error.Rmse, scores.Average(static score => score.R2))
        {
            Mean = ErrorOf(static score => score.Mean),
            Last = ErrorOf(static score => score.Last),
            Class = scores[0].Class is null
                ? null
                : new(label, Count(static one => one.Rows), Count(static one => one.Predicted), Count(static one => one.Right)),
        };

        long Count(Func<ClassScore, long> of) => scores.Select(static score => score.Class).OfType<ClassScore>().Sum(of);

        NumberError? ErrorOf(Func<NumberScore, NumberError?> of)
        {
            var mae = 0.0;
            var squares = 0.0;
            foreach (var score in scores)
            {
                if (of(score) is not { } one)
                {
                    return null;
                }

                var scale = !hasOneUnit && score.Mean is { Mae: > 0 } mean ? mean.Mae : 1;
                mae += one.Mae / scale;
                squares += Math.Pow(one.Rmse / scale, 2);
            }

            return new(mae / scores.Count, Math.Sqrt(squares / scores.Count));
        }
    }

    /// <summary>Warnings about labels that a simple prediction gives as well. Many labels share one warning.</summary>
    public static IEnumerable<string> Doubts(IReadOnlyList<NumberScore> scores)
    {
        string[] doubts = [.. scores.Select(static score => score.Doubt).OfType<string>()];
        return scores.Count > LabelSpec.FewCount && doubts.Length > 1
            ? [$"{doubts[0]}, and so are {doubts.Length - 1} more of the {scores.Count} labels"]
            : doubts;
    }
}
