using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>A job while the rules work on it.</summary>
internal sealed class PlanDraft(PlanRequest request, JobSettings settings, JobOutline outline)
{
    /// <summary>What the user has asked for.</summary>
    public PlanRequest Request => request;

    /// <summary>What the user has set. It overrides the outline.</summary>
    public JobSettings Settings => settings;

    /// <summary>The job without the user's settings.</summary>
    public JobOutline Outline { get; set; } = outline;

    /// <summary>Which rows are scored.</summary>
    public ValidationSplit Split { get; set; } = new();

    /// <summary>The decisions so far, in the order in which users read them.</summary>
    public List<Decision> Decisions { get; } = [];

    /// <summary>The warnings about the score, each with the column that causes it.</summary>
    public List<(Decision Warning, string? Column)> Doubts { get; } = [];

    /// <summary>The job with the user's settings; null if it is not valid.</summary>
    public JobSpec? TryRead() => settings.TryRead(Outline);

    /// <summary>The source of that job's first dataset; null if the job is not valid.</summary>
    public SourceSpec? TryReadSource() => TryRead()?.Datasets.Values.FirstOrDefault()?.Source;

    /// <summary>The finished job, worded for the request's interface.</summary>
    /// <exception cref="Diagnostics.TopologyException">A setting names a key that the job does not have.</exception>
    public PlannedJob Finish() =>
        new(settings.TreeOf(Outline))
        {
            Decisions = [.. Decisions.Select(one => one.In(request.Remedies))],
            Doubts = [.. Doubts.Select(one => new FileDoubt(one.Warning.In(request.Remedies), one.Column))],
        };
}
