using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>The score of each site. A good total can hide a site at which the model fails.</summary>
internal static class SiteScores
{
    /// <summary>The most sites in a message or a result. Those with the worst scores are kept.</summary>
    public const int MaxCount = 1000;

    // A site is far below the others if its accuracy is this much lower, and by so many standard errors that chance is no cause.
    private const double Gap = 0.2;
    private const double StandardErrors = 3;
    private const int MinRows = 10;
    private const int MaxNamed = 3;
    private const int LongestName = 40;

    /// <summary>Adds the score of the trainer's model on each part of the rows, if they are those of several sites.</summary>
    public static RoundResult AddTo(RoundResult round, ITrainer trainer, Dataset? rows, CancellationToken cancellationToken)
    {
        if (rows?.Parts is not [_, _, ..] parts)
        {
            return round;
        }

        var scores = parts.Select(part =>
        {
            var score = trainer.Evaluate(rows.Of([.. Enumerable.Range(part.First, part.Count)]), cancellationToken);
            var accuracy = score.Numbers is null ? score.Accuracy : (double?)null;
            return KeyValuePair.Create(part.Name, new SiteScore(score.Samples, accuracy, HeldScore.Finite(score.Loss)));
        });
        return round with { Sites = Bounded(scores) };
    }

    /// <summary>The valid scores, sorted by name, up to the limit. An own loop's accuracy may still be in per cent.</summary>
    public static IReadOnlyDictionary<string, SiteScore> Bounded(IEnumerable<KeyValuePair<string, SiteScore>> sites) =>
        new SortedDictionary<string, SiteScore>(
            sites
                .Where(static site => site.Key.Length <= DescriptionText.MaxNameLength)
                .Where(static site => site.Value is { Rows: > 0, Accuracy: null or (>= 0 and <= PercentAccuracy.Largest) })
                .DistinctBy(static site => site.Key, StringComparer.Ordinal)
                .OrderBy(static site => site.Value.Accuracy ?? -site.Value.Loss)
                .ThenBy(static site => site.Key, StringComparer.Ordinal)
                .Take(MaxCount)
                .ToDictionary(StringComparer.Ordinal),
            StringComparer.Ordinal
        );

    /// <summary>Names the sites whose accuracy is far below that of all other rows; null if there is none.</summary>
    public static string? Doubt(RoundResult round)
    {
        if (round is not { Sites: { } sites, Accuracy: { } accuracy, EvaluationRows: { } rows })
        {
            return null;
        }

        var low = sites
            .Where(site => IsFarBelow(site.Value, accuracy, rows))
            .OrderBy(static site => site.Value.Accuracy)
            .Select(static site =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"'{RetainedForm.Cut(site.Key, LongestName)}' ({site.Value.Accuracy:0.00} on {site.Value.Rows} rows)"
                )
            )
            .ToList();
        return low.Count == 0
            ? null
            : $"the accuracy is far below that of the other sites at {ShortList.Of(low, MaxNamed)}: check the data and labels there";
    }

    /// <summary>Names the sites that a round's loss leaves out, because theirs is not finite; null if there is none.</summary>
    public static string? DoubtOfLoss(RoundResult round)
    {
        if (round.NonFiniteRows is not { } rows)
        {
            return null;
        }

        // A site that gives no loss looks the same, so sites are named only if their rows add up.
        var sites = round.Sites?.Where(static site => site.Value.Loss is null).ToList() ?? [];
        var names = sites.ConvertAll(static site => $"'{RetainedForm.Cut(site.Key, LongestName)}'");
        var place = sites.Sum(static site => (double)site.Value.Rows) == rows ? $", at {ShortList.Of(names, MaxNamed)}" : "";
        return $"the model has no finite loss on {rows} of {round.EvaluationRows} rows{place}, so its loss leaves them out: "
            + "check these rows and the function that evaluates";
    }

    private static bool IsFarBelow(SiteScore site, double accuracy, int rows)
    {
        var otherRows = rows - site.Rows;
        if (site is not { Rows: >= MinRows, Accuracy: { } own } || otherRows < MinRows)
        {
            return false;
        }

        var others = ((accuracy * rows) - (own * site.Rows)) / otherRows;
        var error = Math.Sqrt(accuracy * (1 - accuracy) * ((1.0 / site.Rows) + (1.0 / otherRows)));
        return others - own >= Math.Max(Gap, StandardErrors * error);
    }
}
