using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>The result of merging a job's reports.</summary>
/// <param name="Description">The common description.</param>
/// <param name="Refused">Datasets that cannot take part, with the reason.</param>
/// <param name="Warnings">Warnings for the user, one line each.</param>
internal sealed record MergedData(DataDescription Description, IReadOnlyDictionary<string, string> Refused, IReadOnlyList<string> Warnings)
{
    /// <summary>The warnings, with their quotes shortened.</summary>
    public IReadOnlyList<string> Warnings { get; } = [.. Warnings.Select(Excerpt.InQuotes)];
}
