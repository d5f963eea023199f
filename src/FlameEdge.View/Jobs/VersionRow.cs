using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;

namespace FlameEdge.View.Jobs;

/// <summary>What the page receives about a version of a job. Its scores have the forms of <see cref="JobRow"/>.</summary>
internal sealed record VersionRow(
    string Name,
    string State,
    string? Group,
    DateTimeOffset? Time,
    double? Accuracy,
    string? Errors,
    string? Scores,
    int? Gateways
)
{
    /// <inheritdoc cref="ScoreCoverage.TextOf"/>
    public string? Coverage { get; init; }

    public static VersionRow Of(JobVersion version) =>
        new(
            version.Name,
            version.State.ToString().ToLowerInvariant(),
            version.Group,
            version.Time,
            version.Accuracy,
            JobRow.ErrorsOf(version.Numbers),
            version.Loss is null ? null : OwnMetrics.TextOf(version.Accuracy, version.Loss, null),
            version.Gateways
        )
        {
            Coverage = ScoreCoverage.TextOf(version.Coverage),
        };
}
