using FlameEdge.Models.Description;

namespace FlameEdge.Data;

/// <summary>Reads and writes the mean and deviation in a data description, per column or for a whole image.</summary>
internal static class DescribedFigures
{
    /// <summary>The means and deviations of a description; null if it has none.</summary>
    public static FeatureStatistics? Of(DataDescription description)
    {
        if (description.Shape is not null)
        {
            return description is { Mean: { } mean, Deviation: { } deviation } ? new FeatureStatistics([.. mean], [.. deviation]) : null;
        }

        return description.Features.All(feature => feature.Mean is not null || feature.Kind == "category")
            ? new FeatureStatistics(
                [.. description.Features.SelectMany(feature => feature.Mean ?? Same(feature, 0))],
                [.. description.Features.SelectMany(feature => feature.Deviation ?? Same(feature, 1))]
            )
            {
                Fill = description.IsScaledInModel
                    ? [.. description.Features.SelectMany(feature => Same(feature, feature.Fill ?? 0))]
                    : null,
            }
            : null;
    }

    /// <summary>Returns the description with these means and deviations.</summary>
    public static DataDescription Put(DataDescription description, FeatureStatistics statistics)
    {
        if (description.Shape is not null)
        {
            return description with { Mean = statistics.Mean, Deviation = statistics.Deviation };
        }

        var features = new List<DescribedFeature>();
        var at = 0;
        foreach (var feature in description.Features)
        {
            var end = at + feature.Width;
            features.Add(
                feature.Kind == "category"
                    ? feature
                    : feature with
                    {
                        Mean = statistics.Mean[at..end],
                        Deviation = statistics.Deviation[at..end],
                    }
            );
            at = end;
        }

        return description with
        {
            Features = features,
        };
    }

    /// <summary>Returns the description without means and deviations.</summary>
    public static DataDescription Without(DataDescription description) =>
        description with
        {
            Mean = null,
            Deviation = null,
            Features = [.. description.Features.Select(feature => feature with { Mean = null, Deviation = null })],
        };

    private static IEnumerable<double> Same(DescribedFeature category, double value) => Enumerable.Repeat(value, category.Width);
}
