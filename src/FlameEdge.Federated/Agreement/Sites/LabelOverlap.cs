using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement.Sites;

/// <summary>Measures how alike the labels of two groups of sites are. Other labels can explain other values of a feature.</summary>
internal static class LabelOverlap
{
    /// <summary>From 0 for labels that have nothing in common to 1 for equal ones, and for data without labels.</summary>
    public static double Of(IReadOnlyList<SiteColumn> one, IReadOnlyList<SiteColumn> other)
    {
        var (first, second) = (one.Select(static site => site.Report).ToList(), other.Select(static site => site.Report).ToList());
        var labels = SiteColumn
            .OfLabels(first)
            .Join(
                SiteColumn.OfLabels(second),
                static label => label.Key,
                static label => label.Key,
                OfSizes,
                StringComparer.OrdinalIgnoreCase
            );
        var (shares, otherShares) = (SharesOf(first), SharesOf(second));
        return shares.Count > 0 && otherShares.Count > 0
            ? shares.Sum(share => Math.Min(share.Value, otherShares.GetValueOrDefault(share.Key)))
            : labels.DefaultIfEmpty(1).Min();
    }

    private static double OfSizes(IEnumerable<SiteColumn> one, IEnumerable<SiteColumn> other)
    {
        var (size, otherSize) = (SiteColumn.Sum(one).RootMeanSquare, SiteColumn.Sum(other).RootMeanSquare);
        return size == otherSize ? 1 : Math.Min(size, otherSize) / Math.Max(size, otherSize);
    }

    private static Dictionary<string, double> SharesOf(List<DataReport> reports)
    {
        var classes = reports.SelectMany(static report => report.Classes).Where(static found => found.Rows > 0).ToList();
        var rows = classes.Sum(static found => (double)found.Rows);
        return classes
            .AggregateBy(static found => found.Name, 0.0, (share, found) => share + (found.Rows / rows), StringComparer.OrdinalIgnoreCase)
            .ToDictionary(StringComparer.OrdinalIgnoreCase);
    }
}
