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

        (Dataset Data, int Row)[] rows =
        [
            .. datasets.SelectMany(static data => Enumerable.Range(0, data.Count).Select(row => (data, row))),
        ];
        var joined = datasets[0]
            .Like(
                string.Join(", ", datasets.Select(data => data.Name)),
                datasets.Max(data => data.ClassCount),
                datasets.Any(static data => data.IsCompact),
                (row, features) => rows[row].Data.CopyRow(rows[row].Row, features),
                Array.ConvertAll(rows, static row => row.Data.Labels.Span[row.Row]),
                MeasuredOf(datasets)
            );
        List<(string Name, int First, int Count)> parts = [];
        foreach (var data in datasets)
        {
            parts.Add((data.Name, parts is [.., var last] ? last.First + last.Count : 0, data.Count));
        }

        joined.Parts = parts;
        return joined;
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
                LastWeek = datasets.All(static data => data.Measured is { LastWeek.IsEmpty: false })
                    ? datasets.SelectMany(static data => data.Measured!.LastWeek.ToArray()).ToArray()
                    : default,
            };
}
