using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>What a <see cref="DataProfile"/> collects.</summary>
/// <param name="Spare">Its label is the column whose texts are collected; null for all columns.</param>
/// <param name="Remedies">Words the readers' errors.</param>
internal sealed record ProfileOptions(SpareTexts Spare, Remedies Remedies)
{
    /// <summary>True to collect the label's texts even if it holds measured values.</summary>
    public bool NeedsTexts { get; init; }

    /// <summary>True if the job makes classes of a measured label.</summary>
    public bool HasBands { get; init; }

    /// <inheritdoc cref="PlanRequest.ToleratesFaults"/>
    public bool ToleratesFaults { get; init; }

    /// <inheritdoc cref="PlanRequest.Note"/>
    public required Action<string> Note { get; init; }

    /// <inheritdoc cref="PlanRequest.Progress"/>
    public Action<double>? Progress { get; init; }
}
