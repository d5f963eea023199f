namespace FlameEdge.Models.Description;

/// <summary>A summary of one dataset of a run.</summary>
/// <param name="Source">The dataset's file or other source.</param>
/// <param name="Rows">The number of selected rows.</param>
/// <param name="Classes">Rows of each class.</param>
/// <param name="LeftOut">Columns that are not learned from, with the reason.</param>
public sealed record DescribedDataset(
    string Source,
    long Rows,
    IReadOnlyDictionary<string, long> Classes,
    IReadOnlyDictionary<string, string> LeftOut
)
{
    /// <inheritdoc cref="DataReport.Concerns"/>
    internal DataConcerns? Concerns { get; private init; }

    /// <summary>The short form of a report.</summary>
    public static DescribedDataset Of(DataReport report) =>
        new(
            report.Source,
            report.Rows,
            report.Classes.Where(found => found.Rows > 0).ToDictionary(found => found.Name, found => found.Rows, StringComparer.Ordinal),
            report.LeftOut
        )
        {
            Concerns = report.Concerns,
        };
}
