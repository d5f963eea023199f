using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement.Sites;

/// <summary>The sums of one column at one site.</summary>
/// <param name="Report">The site's report.</param>
/// <param name="Sums">Those of the rows that have a value.</param>
internal sealed record SiteColumn(DataReport Report, ExactMoments Sums)
{
    /// <summary>The root mean square of the values. Another unit multiplies it by its factor.</summary>
    public double Size { get; } = Sums.RootMeanSquare;

    /// <summary>True if the values are not all equal.</summary>
    public bool Varies { get; } = Sums.Varies;

    /// <summary>The share of the site's rows that have a value.</summary>
    public double FilledShare => Report.Rows == 0 ? 1 : (double)Sums.Count / Report.Rows;

    /// <summary>The columns of plain numbers that the model learns from, each with the sites that have reported its sums.</summary>
    public static IEnumerable<IGrouping<string, SiteColumn>> OfFeatures(DataDescription description, IEnumerable<DataReport> reports)
    {
        var learned = description.Features.Select(static feature => feature.Input).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return reports
            .SelectMany(static report => (report.ComparedColumns ?? report.Columns).Select(column => (Report: report, Column: column)))
            .Where(one => one.Column is { Kind: "value", Moments: [_] } && learned.Contains(one.Column.Input))
            .GroupBy(
                static one => one.Column.Input,
                static one => new SiteColumn(one.Report, one.Column.Moments![0]), // The filter has found the sums.
                StringComparer.OrdinalIgnoreCase
            );
    }

    /// <summary>The measured labels, each with the sites that have reported its sums.</summary>
    public static IEnumerable<IGrouping<string, SiteColumn>> OfLabels(IEnumerable<DataReport> reports) =>
        reports
            .SelectMany(static report => (report.Measured ?? []).Select(label => (Report: report, Label: label)))
            .Where(static one => one.Label is { IsClass: false, Moments: not null })
            .GroupBy(
                static one => one.Label.Column,
                static one => new SiteColumn(one.Report, one.Label.Moments!), // The filter has found the sums.
                StringComparer.OrdinalIgnoreCase
            );

    /// <summary>The sums of several sites together.</summary>
    public static ExactMoments Sum(IEnumerable<SiteColumn> sites) =>
        sites.Aggregate(ExactMoments.None, static (sum, site) => sum.Plus(site.Sums));
}
