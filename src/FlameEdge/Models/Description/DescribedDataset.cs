namespace FlameEdge.Models.Description;

/// <summary>What one dataset of a run holds.</summary>
/// <param name="Source">Its file, or what else it comes from.</param>
/// <param name="Rows">Rows that it selects.</param>
/// <param name="Classes">Rows of each class.</param>
/// <param name="LeftOut">Columns that are not learned from, with the reason.</param>
public sealed record DescribedDataset(
    string Source,
    long Rows,
    IReadOnlyDictionary<string, long> Classes,
    IReadOnlyDictionary<string, string> LeftOut
)
{
    /// <summary>The short form of a report.</summary>
    public static DescribedDataset Of(DataReport report) =>
        new(
            report.Source,
            report.Rows,
            report.Classes.Where(found => found.Rows > 0).ToDictionary(found => found.Name, found => found.Rows, StringComparer.Ordinal),
            report.LeftOut
        );
}
