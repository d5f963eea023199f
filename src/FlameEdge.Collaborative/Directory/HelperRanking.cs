namespace FlameEdge.Collaborative.Directory;

/// <summary>Ranks sites as helpers by their records (our design). A directory uses it, and so does a site without a directory.</summary>
internal static class HelperRanking
{
    /// <summary>
    /// Returns the helpers for a request, best first. The score weights coverage by 0.5, likeness by 0.2, trust by 0.15, link by 0.1 and
    /// freshness by 0.05.
    /// </summary>
    public static IReadOnlyList<RankedHelper> Rank(
        KnowledgeRequest request,
        IEnumerable<SiteRecord> records,
        Func<string, double> trust,
        DateTimeOffset now,
        DirectorySettings settings
    ) =>
        [
            .. records
                .Where(record => MayHelp(request, record, now, settings))
                .Select(record =>
                    (
                        IsFirst: IsRelative(request, record),
                        Helper: new RankedHelper(
                            record.Site,
                            Covered(request, record, settings),
                            Score(request, record, trust(record.Site), now, settings)
                        )
                    )
                )
                .Where(ranked => ranked.Helper.Classes.Count > 0)
                .OrderByDescending(ranked => ranked.IsFirst)
                .ThenByDescending(ranked => ranked.Helper.Score)
                .ThenBy(ranked => ranked.Helper.Site, StringComparer.Ordinal)
                .Select(ranked => ranked.Helper),
        ];

    private static bool MayHelp(KnowledgeRequest request, SiteRecord record, DateTimeOffset now, DirectorySettings settings) =>
        record.IsWilling
        && record.Site != request.Target
        && record.InputContract == request.InputContract
        && AgeOf(record, now) <= settings.OldestRecord
        && !settings.Denied.Contains(record.Site)
        && !request.Excluded.Contains(record.Site);

    private static TimeSpan AgeOf(SiteRecord record, DateTimeOffset now) => record.IsFinal ? TimeSpan.Zero : now - record.At;

    private static IReadOnlyList<ulong> Covered(KnowledgeRequest request, SiteRecord record, DirectorySettings settings) =>
        [
            .. from demand in request.Classes
            where record.Classes.Any(known => known.LabelId == demand.LabelId && Covers(request, demand, record, known, settings))
            select demand.LabelId,
        ];

    // The recall in a record is that of the site's network. It does not apply to a relative specialist.
    private static bool IsRelative(KnowledgeRequest request, SiteRecord record) => request.IsRelative && record.HasRelative;

    private static bool Covers(
        KnowledgeRequest request,
        ClassDemand demand,
        SiteRecord record,
        ClassRecord known,
        DirectorySettings settings
    )
    {
        if (IsRelative(request, record))
        {
            return RelativeHelp.Covers(known, demand);
        }

        var takesCommonScale = !request.IsRelative || demand.Held == 0;
        return takesCommonScale && settings.IsEnough(known);
    }

    private static double Score(KnowledgeRequest request, SiteRecord record, double trust, DateTimeOffset now, DirectorySettings settings)
    {
        var wanted = request.Classes.Select(demand => demand.LabelId).ToHashSet();
        var rest = request.Counts.Where(pair => !wanted.Contains(pair.Key)).ToDictionary(pair => pair.Key, pair => pair.Value);
        var freshness = 1 - Math.Clamp(AgeOf(record, now) / settings.OldestRecord, 0, 1);
        return (0.5 * Coverage(request, record))
            + (0.2 * Likeness(rest, Counts(record)))
            + (0.15 * trust)
            + (0.1 * record.Link)
            + (0.05 * freshness);
    }

    private static double Coverage(KnowledgeRequest request, SiteRecord record)
    {
        var covered = 0.0;
        foreach (var demand in request.Classes)
        {
            var known = record.Classes.FirstOrDefault(known => known.LabelId == demand.LabelId);
            covered += known is null ? 0 : demand.Weight * (IsRelative(request, record) ? 1 : known.Recall) * Math.Min(1, known.Count / 80);
        }

        return covered / request.Classes.Sum(demand => demand.Weight);
    }

    private static Dictionary<ulong, double> Counts(SiteRecord record) =>
        record.Classes.ToDictionary(known => known.LabelId, known => known.Count);

    private static double Likeness(Dictionary<ulong, double> first, Dictionary<ulong, double> second)
    {
        ulong[] labels = [.. first.Keys.Union(second.Keys).Order()];
        return 1
            - (
                Divergence.JensenShannon(
                    [.. labels.Select(label => first.GetValueOrDefault(label))],
                    [.. labels.Select(label => second.GetValueOrDefault(label))]
                ) / Math.Log(2)
            );
    }
}

/// <summary>A site that can help.</summary>
/// <param name="Site">Its name.</param>
/// <param name="Classes">The requested classes that it can help with.</param>
/// <param name="Score">Its place in the ranking, in [0, 1].</param>
public sealed record RankedHelper(string Site, IReadOnlyList<ulong> Classes, double Score);
