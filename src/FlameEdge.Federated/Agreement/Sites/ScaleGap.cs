using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement.Sites;

/// <summary>Two groups of sites whose values of one column differ by a large factor, as with amperes and milliamperes.</summary>
/// <param name="Column">The column's name.</param>
/// <param name="Odd">The smaller group. Of two equal groups, that with the larger values.</param>
/// <param name="Usual">The other sites.</param>
internal sealed record ScaleGap(string Column, IReadOnlyList<SiteColumn> Odd, IReadOnlyList<SiteColumn> Usual)
{
    // Below the factors of per cent and of the prefixes, and above the usual differences between machines of one kind.
    private const double LeastFactor = 30;

    // A counter or a time can be far larger at one site, but then its deviation is not. Deviations vary more than sizes do.
    private const double LeastDeviationFactor = 10;

    // The square of the sum over the sum of the squares counts the values of one sign. It is small for spikes and for noise around 0.
    private const double LeastValuesOfOneSign = 20;

    // A unit does not change the ratio of the mean to the size.
    private const double MostRatioFactor = 1.5;

    // Sites whose sizes are within this factor agree with each other.
    private const double AgreementFactor = 3;

    private const int MaxNamed = 3;

    /// <summary>True if a factor explains the difference, and a few extreme values do not.</summary>
    public bool HasSameShape =>
        RatioOf(SiteColumn.Sum(Odd)) is { } odd
        && RatioOf(SiteColumn.Sum(Usual)) is { } usual
        && odd / usual is < MostRatioFactor and > 1 / MostRatioFactor;

    /// <summary>True if the usual sites are several, and alike. Sums cannot show more for a signal around 0.</summary>
    public bool HasAgreeingSites =>
        Usual.Count > 1 && Usual.Max(static site => site.Size) <= AgreementFactor * Usual.Min(static site => site.Size);

    /// <summary>The widest gap between the sites; null if there is none. Sites with a constant column are left out.</summary>
    public static ScaleGap? In(IGrouping<string, SiteColumn> column)
    {
        SiteColumn[] sites = [.. column.Where(static site => site is { Varies: true, Size: > 0 }).OrderBy(static site => site.Size)];
        if (sites.Length < 2)
        {
            return null;
        }

        var cut = Enumerable.Range(1, sites.Length - 1).MaxBy(at => sites[at].Size / sites[at - 1].Size);
        var (small, large) = (sites[..cut], sites[cut..]);
        if (
            large[0].Size <= LeastFactor * small[^1].Size
            || large.Min(static site => site.Sums.Deviation) <= LeastDeviationFactor * small.Max(static site => site.Sums.Deviation)
        )
        {
            return null;
        }

        return small.Length < large.Length ? new(column.Key, small, large) : new(column.Key, large, small);
    }

    /// <summary>Names the sites, the column and the factor.</summary>
    public override string ToString()
    {
        var factor = SiteColumn.Sum(Odd).RootMeanSquare / SiteColumn.Sum(Usual).RootMeanSquare;
        var rounded = double.Parse(Math.Max(factor, 1 / factor).ToString("G2", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{ShortList.Of(Odd.Select(static site => site.Report.Source).Distinct(StringComparer.Ordinal), MaxNamed)}: "
                + $"the values of '{Excerpt.Of(Column)}' are about {rounded} times {(factor > 1 ? "larger" : "smaller")} than "
                + $"{(Usual is [var only] ? $"in {only.Report.Source}" : "at the other sites")}"
        );
    }

    private static double? RatioOf(ExactMoments sums) =>
        sums.Mean / sums.RootMeanSquare is var ratio && ratio * ratio * sums.Count >= LeastValuesOfOneSign ? ratio : null;
}
