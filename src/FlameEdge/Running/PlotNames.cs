using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The file names of a run's plots. The tool draws them, and any later run must know them to delete them.</summary>
internal static class PlotNames
{
    /// <summary>The names that do not depend on the job.</summary>
    public static IReadOnlyList<string> Fixed { get; } =
    ["accuracy.png", "loss.png", "confusion.png", RunResults.ImportanceFile, "labels.png", "limit.png", "error.png", "predicted.png"];

    /// <summary>The names that come from a result's metrics and labels.</summary>
    public static IEnumerable<string> Of(JobResult result)
    {
        var numbers = NumberSummary.Brief(result.Rounds is [.., { Numbers: { } last }] ? last : []);
        return OfMetrics(result.Rounds)
            .Select(static metric => metric.File)
            .Concat(
                Enumerable
                    .Range(0, numbers.Count)
                    .Select(index => OfNumber(numbers, index))
                    .SelectMany(static files => new[] { files.Errors, files.Predicted })
            );
    }

    /// <summary>The curve of each metric. A user's loop names them, so each gets a safe name, or a number if that is taken.</summary>
    public static IEnumerable<(string Name, string File)> OfMetrics(IEnumerable<RoundResult> rounds)
    {
        HashSet<string> taken = new(StringComparer.Ordinal);
        foreach (var (place, name) in OwnMetrics.NamesIn(rounds).Index())
        {
            yield return (name, SafeName.From($"metric-{name}") is { } safe && taken.Add(safe) ? $"{safe}.png" : $"metric_{place + 1}.png");
        }
    }

    /// <summary>The two plots of a measured value. With several values, they have its label, as in <c>error-power.png</c>.</summary>
    public static (string Errors, string Predicted) OfNumber(IReadOnlyList<NumberScore> numbers, int index)
    {
        var suffix = numbers.Count == 1 ? string.Empty : $"-{SafeName.From(numbers[index].Label) ?? $"{index + 1}"}";
        return ($"error{suffix}.png", $"predicted{suffix}.png");
    }
}
