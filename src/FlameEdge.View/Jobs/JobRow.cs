using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;

namespace FlameEdge.View.Jobs;

/// <summary>What the page receives about a job. Its texts come from the broker and can contain anything.</summary>
internal sealed record JobRow
{
    public required string Name { get; init; }

    /// <summary>
    /// A phase of <see cref="JobPhase"/>; <c>unknown</c> while its controller is lost, or <c>gone</c> for a job that is to be removed.
    /// </summary>
    public required string State { get; init; }

    /// <summary>A readable reason for the state; empty if there is none.</summary>
    public required string Reason { get; init; }

    public int Round { get; init; }

    public int Rounds { get; init; }

    /// <summary>True for a job that learns from live data.</summary>
    public bool? IsLive { get; init; }

    /// <summary>Scores of each class. Only the job's own page gets them.</summary>
    public IReadOnlyList<ClassScore>? Classes { get; init; }

    /// <summary>The right rows and all rows of the small classes, which <see cref="Classes"/> leaves out; null for none.</summary>
    public IReadOnlyList<long>? Pooled { get; init; }

    /// <summary>The features that trees learned most from. Only the job's own page gets them.</summary>
    public IReadOnlyList<FeatureShare>? Importance { get; init; }

    /// <summary>The sites of a Canoe job that are done. Only the job's own page gets them.</summary>
    public IReadOnlyList<DoneSite>? Sites { get; init; }

    /// <inheritdoc cref="JobStatus.ScoredVersion"/>
    public string? ScoredVersion { get; init; }

    public double? Accuracy { get; init; }

    public int? EvaluationRows { get; init; }

    /// <inheritdoc cref="ScoreCoverage.TextOf"/>
    public string? Coverage { get; init; }

    /// <summary>Errors in measured values, such as <c>power 0.31 kW</c>, for a job that learns them.</summary>
    public string? Errors { get; init; }

    /// <summary>All numbers of an own loop, such as <c>loss 0.1804, dice 0.8196</c>.</summary>
    public string? Scores { get; init; }

    /// <summary>Number of workers by phase.</summary>
    public required IReadOnlyDictionary<string, int> Workers { get; init; }

    public int Missing { get; init; }

    /// <summary>Number of this run, for a job that repeats.</summary>
    public int? Run { get; init; }

    public DateTimeOffset? NextRun { get; init; }

    /// <summary>The model in use on live data.</summary>
    public string? Model { get; init; }

    /// <summary>The model on trial.</summary>
    public string? Trial { get; init; }

    /// <summary>The versions that the job's state has room for. Only the job's own page gets them.</summary>
    public IReadOnlyList<VersionRow>? Versions { get; init; }

    public int? VersionCount { get; init; }

    public static string? ErrorsOf(IReadOnlyList<NumberScore>? numbers) =>
        numbers is { Count: > 0 } ? string.Join(", ", numbers.Select(static number => $"{number.Label} {number.Error}")) : null;

    /// <summary>The row of a job that does not exist.</summary>
    public static JobRow Gone(string name) =>
        new()
        {
            Name = name,
            State = "gone",
            Reason = string.Empty,
            Workers = new Dictionary<string, int>(StringComparer.Ordinal),
        };

    /// <summary>The row for a job's own page.</summary>
    public static JobRow WholeOf(FleetJob job) =>
        Of(job) with
        {
            Classes = job.Status.Matrix?.Classes,
            Pooled = job.Status.Matrix?.Pooled is (> 0 and var rows, var right) ? [right, rows] : null,
            Importance = job.Status.Importance,
            Sites = job.Status.Sites,
            Versions = job.Status.Versions?.Select(VersionRow.Of).ToList(),
        };

    /// <summary>The row of a job.</summary>
    public static JobRow Of(FleetJob job)
    {
        var status = job.Status;
        return new()
        {
            Name = job.Name,
            State =
                job.IsGone ? "gone"
                : job.Doubt is not null ? "unknown"
                : status.State.ToString().ToLowerInvariant(),
            Reason = job.Doubt
                ?? string.Join(
                    "; ",
                    new[]
                    {
                        status.Reason,
                        status.RefusedModel is { } refused ? $"the newest model is not in use: {refused}" : null,
                    }.OfType<string>()
                ),
            Round = status.Round,
            Rounds = status.Rounds,
            IsLive = status.IsLive,
            ScoredVersion = status.ScoredVersion,
            Accuracy = status.Accuracy,
            EvaluationRows = status.EvaluationRows,
            Coverage = ScoreCoverage.TextOf(status.Coverage),
            Errors = ErrorsOf(status.Numbers),
            Scores = status is { Loss: null, Metrics: null }
                ? null
                : OwnMetrics.TextOf(status.Accuracy, status.Loss, OwnMetrics.Checked(status.Metrics)),
            Workers = job.Doubt is null ? status.Workers : new Dictionary<string, int>(StringComparer.Ordinal),
            Missing = status.MissingCount ?? status.Missing?.Count ?? 0,
            Run = status.Run,
            NextRun = status.NextRun,
            VersionCount = status.VersionCount,
            Model = status.Model,
            Trial = status.Trial is { } trial ? trial.Model ?? "a new model" : null,
        };
    }
}
