namespace FlameEdge.Models.Description;

/// <summary>A dataset loaded by a job's description, with what became of its rows.</summary>
/// <param name="Rows">The rows.</param>
/// <param name="Warnings">
/// What was left out or counts as missing, a line each, such as <c>press-4: 12 rows of 'cracked' left out; the job's classes are healthy,
/// worn.</c>
/// </param>
public sealed record DescribedRows(Dataset Rows, IReadOnlyList<string> Warnings)
{
    /// <summary>The warnings without what the file holds.</summary>
    internal IReadOnlyList<string> WarningsForOthers
    {
        get => field ?? Warnings;
        init;
    }
}
