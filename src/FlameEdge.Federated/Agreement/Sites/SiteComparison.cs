using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement.Sites;

/// <summary>
/// Compares the sites' sums of each column before they are pooled. One site in another unit would flatten the column for all others.
/// </summary>
/// <param name="Refusal">Why the run must not start; null if it may.</param>
/// <param name="Doubts">Differences that may have a sound reason.</param>
internal sealed record SiteComparison(string? Refusal, IReadOnlyList<string> Doubts)
{
    // From this overlap on, the labels cannot explain a large difference in a feature. Below the second one they can explain any.
    private const double AlikeLabels = 0.7;
    private const double RelatedLabels = 0.25;

    // A few rows can be equal or empty by chance.
    private const int LeastRows = 20;

    private const double MostlyEmptyShare = 0.5;
    private const double FilledShare = 0.9;

    /// <summary>Compares the datasets that the model learns from.</summary>
    /// <param name="description">The description that the run would learn by.</param>
    public static SiteComparison Of(JobSpec job, DataDescription description, IEnumerable<DataReport> reports)
    {
        // Canoe sites are meant to differ, and the results of a secret job show nothing about a site's data.
        var isCompared =
            job.Rounds.Count > 0 && !HeldScores.IsSecret(job) && !job.Graph.Roles.Any(static role => role.Program == Programs.Site);
        return isCompared ? Of(description, [.. reports.Where(static report => !report.IsScored)]) : new(null, []);
    }

    /// <summary>Compares these sites.</summary>
    public static SiteComparison Of(DataDescription description, IReadOnlyList<DataReport> sites)
    {
        if (sites.Count < 2)
        {
            return new(null, []);
        }

        // A local scale makes the unit of a feature irrelevant, but not that of a label.
        var columns = description.Standardize == "local" ? [] : SiteColumn.OfFeatures(description, sites).ToList();
        var gaps = GapsIn(columns).Select(static gap => (Gap: gap, Overlap: LabelOverlap.Of(gap.Odd, gap.Usual))).ToList();
        if (gaps.Where(static one => one is { Overlap: >= AlikeLabels, Gap.HasSameShape: true }).ToList() is [_, ..] certain)
        {
            var remedy = "Convert them to one unit, or ignore the column. If the machines differ that much, write standardize: local";
            return new($"{FirstOf(certain.Select(static one => one.Gap.ToString()))}. {remedy}", []);
        }

        var unclear = gaps.Where(static one => one.Overlap >= RelatedLabels).Select(static one => one.Gap.ToString());
        var labels = GapsIn(SiteColumn.OfLabels(sites)).Select(static gap => gap.ToString());
        (string? Finding, string Remedy)[] doubts =
        [
            (FirstOf(unclear), "check the unit and look for outliers, or write standardize: local"),
            (FirstOf(labels), "check the label's unit, or learn a model for each size of machine"),
            (FirstOf(columns.Select(Stuck)), "check the sensor, or ignore the column"),
            (FirstOf(columns.Select(MostlyEmpty)), "check the sensor, or ignore the column"),
        ];
        return new(null, [.. doubts.Where(static one => one.Finding is not null).Select(static one => $"{one.Finding}: {one.Remedy}")]);
    }

    // A column that is mostly 0 has any size by chance, and then it often is constant at some site.
    private static IEnumerable<ScaleGap> GapsIn(IEnumerable<IGrouping<string, SiteColumn>> columns) =>
        from column in columns
        let gap = ScaleGap.In(column)
        where gap is not null && (gap.HasSameShape || (gap.HasAgreeingSites && column.All(static site => site.Varies)))
        select gap;

    // Only a value that the other sites seldom have counts. Otherwise each column that is mostly 0 would.
    private static string? Stuck(IGrouping<string, SiteColumn> column)
    {
        if (Only(column, static site => !site.Varies && site.Sums.Count >= LeastRows, static site => site.Varies) is not var (site, others))
        {
            return null;
        }

        var usual = SiteColumn.Sum(others);
        return Math.Abs(site.Sums.Mean - usual.Mean) > 2 * usual.Deviation && LabelOverlap.Of([site], others) >= AlikeLabels
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{site.Report.Source}: '{Excerpt.Of(column.Key)}' is always {site.Sums.Mean:G6}, but varies at the other sites"
            )
            : null;
    }

    private static string? MostlyEmpty(IGrouping<string, SiteColumn> column) =>
        Only(
            column,
            static site => site is { FilledShare: < MostlyEmptyShare, Report.Rows: >= LeastRows },
            static site => site.FilledShare >= FilledShare
        )
            is var (site, _)
            ? $"{site.Report.Source}: '{Excerpt.Of(column.Key)}' has a value in only {site.Sums.Count} of {site.Report.Rows} rows, "
                + "but in nearly all at the other sites"
            : null;

    // The one odd site, if there are others and all of them are usual.
    private static (SiteColumn Site, List<SiteColumn> Others)? Only(
        IEnumerable<SiteColumn> sites,
        Func<SiteColumn, bool> isOdd,
        Func<SiteColumn, bool> isUsual
    ) =>
        sites.Where(site => !isUsual(site)).ToList() is [var only] && isOdd(only) && sites.Where(isUsual).ToList() is [_, ..] others
            ? (only, others)
            : null;

    private static string? FirstOf(IEnumerable<string?> findings) =>
        findings.OfType<string>().ToList() switch
        {
            [] => null,
            [var only] => only,
            [var first, _] => $"{first} (1 more column differs in this way)",
            var all => $"{all[0]} ({all.Count - 1} more columns differ in this way)",
        };
}
