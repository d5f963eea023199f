namespace FlameEdge.Models.Description;

/// <summary>The empty cells and failed reads that a model has seen often enough to know what they mean.</summary>
/// <param name="OftenEmpty">The inputs that the rows of some class often lacked.</param>
/// <param name="FailedReads">The failed reads that count as values. All others are unknown cells.</param>
internal sealed record LearnedCells(IReadOnlyList<string> OftenEmpty, IReadOnlyList<LearnedRead> FailedReads)
{
    /// <summary>The most failed reads that are listed.</summary>
    public const int MaxReads = 4096;

    /// <summary>The cells of a model that has learned neither kind.</summary>
    public static LearnedCells None { get; } = new([], []);

    /// <summary>Adds the cells of the learned reports to their merged description. A column that a report lacks is empty there.</summary>
    public static DataDescription AddTo(DataDescription description, IReadOnlyList<DataReport> learned)
    {
        var empty = learned.SelectMany(static report => report.Cells?.OftenEmpty ?? []).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var inputs = description is { Measured: null, PredictsInput: false, Axes: null }
            ? description.Features.Select(static feature => feature.Input).Distinct(StringComparer.Ordinal).ToArray()
            : [];
        foreach (var report in learned)
        {
            empty.UnionWith(inputs.Except(report.Columns.Select(static column => column.Input), StringComparer.OrdinalIgnoreCase));
        }

        var reads = learned.SelectMany(static report => report.Cells?.FailedReads ?? []).Distinct().Take(MaxReads);
        var cells = new LearnedCells([.. inputs.Where(empty.Contains)], [.. reads]);
        return cells.OftenEmpty.Count > 0 || description.HasFailedReads ? description with { Cells = cells } : description;
    }
}
