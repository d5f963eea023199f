namespace FlameEdge.Models.Description;

/// <summary>Computes the common mean and deviation from each report's exact sums, for files that no single worker can read.</summary>
internal static class PooledScale
{
    /// <summary>Adds the mean and deviation of each feature whose reports all contain sums. Other features stay unchanged.</summary>
    public static DataDescription Of(DataDescription description, IReadOnlyList<DataReport> reports)
    {
        var columns = reports
            .Select(report =>
                report.Columns.Where(column => column.Kind != "category").ToLookup(column => column.Input, StringComparer.OrdinalIgnoreCase)
            )
            .ToList();
        var scaled = description with
        {
            Features =
            [
                .. description.Features.Select(feature =>
                    Scaled(
                        feature,
                        [
                            .. columns
                                .Select(report => report[feature.Input])
                                .Where(found => found.Any())
                                .Select(found => Nearest(found, feature.Input)),
                        ]
                    )
                ),
            ],
        };
        return description.Shape is not null && Sum([.. reports.Select(report => report.Moments)], description.ScaleCount) is { } sums
            ? scaled with
            {
                Mean = [.. sums.Select(sum => sum.Mean)],
                Deviation = [.. sums.Select(sum => sum.Deviation)],
            }
            : scaled;
    }

    /// <summary>A warning if some datasets ask for a common scale and others prevent it; otherwise null.</summary>
    public static string? Fault(DataDescription description, IReadOnlyList<DataReport> reports) =>
        description.Mean is null
        && description.Features.All(feature => feature.Mean is null)
        && reports.FirstOrDefault(report => report is { IsScored: false, Standardize: "pooled" }) is { } pooled
        && reports.FirstOrDefault(report => report is { IsScored: false, Standardize: "none" or "local" }) is { } other
            ? $"{pooled.Source} has standardize: pooled, but {other.Source} has {other.Standardize}, so there is no common scale. "
                + "Write the same for all; next to 'onBoard', the setting applies to every gateway."
            : null;

    // The sums are not needed any more, so the description omits them.
    private static DescribedFeature Scaled(DescribedFeature feature, IReadOnlyList<DescribedFeature> reported) =>
        Sum([.. reported.Select(column => column.Moments)], feature.Width) is { } sums
            ? feature with
            {
                Mean = [.. sums.Select(sum => sum.Mean)],
                Deviation = [.. sums.Select(sum => sum.Deviation)],
                Moments = null,
            }
            : feature with
            {
                Moments = null,
            };

    // A file may have columns that differ in letter case only.
    private static DescribedFeature Nearest(IEnumerable<DescribedFeature> found, string name) =>
        found.FirstOrDefault(column => column.Input == name) ?? found.First();

    private static ExactMoments[]? Sum(IReadOnlyList<IReadOnlyList<ExactMoments>?> all, int width)
    {
        if (all.Count == 0 || all.Any(one => one?.Count != width))
        {
            return null;
        }

        var sums = new ExactMoments[width];
        for (var feature = 0; feature < width; feature++)
        {
            // The check above ensures that no item is null.
            sums[feature] = all.Aggregate(ExactMoments.None, (sum, one) => sum.Plus(one![feature]));
        }

        return sums;
    }
}
