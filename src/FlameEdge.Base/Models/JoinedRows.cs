namespace FlameEdge.Models;

/// <summary>Makes one dataset of several that have the same features and labels.</summary>
internal static class JoinedRows
{
    /// <summary>Concatenates the rows of all datasets; null if there are no rows.</summary>
    public static Dataset? Of(IReadOnlyList<Dataset> datasets)
    {
        datasets = [.. datasets.Where(data => data.Count > 0)];
        if (datasets.Count < 2)
        {
            return datasets.SingleOrDefault();
        }

        var features = new float[datasets.Sum(data => (long)data.Features.Length)];
        var labels = new int[datasets.Sum(data => data.Count)];
        var row = 0;
        foreach (var data in datasets)
        {
            data.Features.CopyTo(features.AsMemory(row * data.FeatureCount));
            data.Labels.CopyTo(labels.AsMemory(row));
            row += data.Count;
        }

        return new(
            string.Join(", ", datasets.Select(data => data.Name)),
            datasets[0].SampleShape,
            datasets.Max(data => data.ClassCount),
            features,
            labels
        )
        {
            Measured = MeasuredOf(datasets),
        };
    }

    // Bands belong to one dataset's file, and their values are not needed here.
    private static MeasuredLabels? MeasuredOf(IReadOnlyList<Dataset> datasets) =>
        datasets[0] is not { HasNumbers: true, Measured: { } first }
            ? null
            : first with
            {
                // All datasets share one description, so all have measured values.
                Values = datasets.SelectMany(static data => data.Measured!.Values.ToArray()).ToArray(),
                Last = datasets.SelectMany(static data => data.Measured!.Last.ToArray()).ToArray(),
            };
}
