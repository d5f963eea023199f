using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Converts the accuracy of own loops from per cent. The first value above 1 decides that for all scores of the run.</summary>
/// <remarks>A converted score is marked, so that a second conversion leaves it as it is.</remarks>
internal static class PercentAccuracy
{
    /// <summary>The largest number that is taken for an accuracy.</summary>
    public const double Largest = Hundred * LargestShare;

    private const double Hundred = 100;

    // A loop that computes in half precision may give a little more than 1 for a perfect score.
    private const double LargestShare = 1.001;

    /// <summary>A round that has the numbers as its loops gave them, with accuracies from 0 to 1.</summary>
    /// <param name="isPercent">True if an earlier score has shown that the run's loops give per cent.</param>
    public static RoundResult Read(RoundResult given, bool isPercent) =>
        isPercent || given.Accuracy > LargestShare || given.Sites?.Values.Any(static site => site.Accuracy > LargestShare) == true
            ? Converted(given)
            : Divided(given, 1);

    /// <summary>A round of a run whose loops give per cent. Returns the same object if there is nothing to convert.</summary>
    public static RoundResult Converted(RoundResult round) =>
        round is { WasPercent: null, Accuracy: not null } ? Divided(round, Hundred) with { WasPercent = true } : round;

    /// <summary>The first score of a run whose loops give per cent.</summary>
    public static StartScore? Converted(StartScore? start) =>
        start is { WasPercent: null } ? start with { Accuracy = start.Accuracy / Hundred, WasPercent = true } : start;

    private static RoundResult Divided(RoundResult round, double whole) =>
        round with
        {
            Accuracy = ShareOf(round.Accuracy, whole),
            Sites = round.Sites is { } sites
                ? SiteScores.Bounded(
                    sites.Select(site => KeyValuePair.Create(site.Key, site.Value with { Accuracy = ShareOf(site.Value.Accuracy, whole) }))
                )
                : null,
        };

    private static double? ShareOf(double? accuracy, double whole) => accuracy is { } value ? Math.Min(1, value / whole) : null;
}
