namespace FlameEdge.Models.Description;

/// <summary>A dataset that was loaded by a job's description, with warnings about its rows.</summary>
/// <param name="Rows">The rows.</param>
/// <param name="Warnings">
/// Data that was left out or counts as missing, one line per warning, such as <c>press-4: 12 rows of 'cracked' left out; the job's classes
/// are healthy, worn.</c>
/// </param>
internal sealed record DescribedRows(Dataset Rows, IReadOnlyList<string> Warnings)
{
    /// <summary>The warnings without quotes from the file.</summary>
    internal IReadOnlyList<string> WarningsForOthers
    {
        get => field ?? Warnings;
        init;
    }
}
