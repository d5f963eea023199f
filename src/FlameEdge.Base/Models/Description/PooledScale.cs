using FlameEdge.Diagnostics;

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

    /// <summary>Checks that no dataset prevents the common scale that others ask for.</summary>
    /// <returns>A warning if some datasets have a scale of their own; otherwise null.</returns>
    /// <exception cref="DatasetException">Some have no scale at all, so one value would mean different things to the model.</exception>
    public static string? Check(DataDescription description, IReadOnlyList<DataReport> reports)
    {
        DataReport? With(string kind) => reports.FirstOrDefault(report => !report.IsScored && report.Standardize == kind);
        if (
            description.KeepsScale
            || description.Mean is not null
            || description.Features.Any(static feature => feature.Mean is not null)
            || With("pooled") is not { } pooled
            || (With("none") ?? With("local")) is not { } other
        )
        {
            return null;
        }

        var fault =
            $"{pooled.Source} has standardize: pooled, but {other.Source} has {other.Standardize}, so there is no common scale. "
            + "Write the same for all; next to 'onBoard', the setting applies to every gateway.";
        return other.Standardize == "none" ? throw new DatasetException(fault) : fault;
    }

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
