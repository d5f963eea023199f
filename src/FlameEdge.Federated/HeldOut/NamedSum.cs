using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>A number that own loops give for a model, summed over their rows.</summary>
/// <param name="Rows">The rows of the loops that gave this number.</param>
/// <param name="Sum">Each loop's number times its rows.</param>
internal sealed record NamedSum(long Rows, double Sum)
{
    /// <summary>The name of the number that fills a round's loss.</summary>
    public const string Loss = "loss";

    /// <summary>The name of the number that fills a round's accuracy.</summary>
    public const string Accuracy = "accuracy";

    /// <summary>Adds the sums of several workers, in their order.</summary>
    public static IReadOnlyDictionary<string, NamedSum> Total(IEnumerable<IReadOnlyDictionary<string, NamedSum>> workers) =>
        Bounded(
            workers
                .SelectMany(static sums => sums)
                .AggregateBy(
                    static sum => sum.Key,
                    new NamedSum(0, 0),
                    static (total, sum) => new(total.Rows + sum.Value.Rows, total.Sum + sum.Value.Sum),
                    StringComparer.Ordinal
                )
        );

    /// <summary>Keeps the sums that are finite, with valid names, up to the limit.</summary>
    public static Dictionary<string, NamedSum> Bounded(IEnumerable<KeyValuePair<string, NamedSum>> sums)
    {
        var valid = sums.Where(static sum => OwnMetrics.IsName(sum.Key) && sum.Value is { Rows: > 0 } && double.IsFinite(sum.Value.Sum))
            .OrderBy(static sum => sum.Key, StringComparer.Ordinal)
            .ToLookup(static sum => sum.Key is Loss or Accuracy);
        return valid[true].Concat(valid[false].Take(OwnMetrics.MaxCount)).ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>The means. The accuracy may be in per cent. One below 0 or above 100 stays among the metrics.</summary>
    public static (double? Accuracy, double? Loss, IReadOnlyDictionary<string, double>? Metrics) MeansOf(
        IReadOnlyDictionary<string, NamedSum> sums
    )
    {
        var means = sums.ToDictionary(static sum => sum.Key, static sum => sum.Value.Sum / sum.Value.Rows, StringComparer.Ordinal);
        double? loss = means.Remove(Loss, out var mean) ? mean : null;
        double? accuracy =
            means.TryGetValue(Accuracy, out var given) && given is >= 0 and <= PercentAccuracy.Largest && means.Remove(Accuracy)
                ? given
                : null;
        return (accuracy, loss, OwnMetrics.Checked(means));
    }
}
