using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning;

/// <summary>One decision about the job for tables. A rule never changes what the user has set.</summary>
internal interface IPlanRule
{
    /// <summary>Changes the draft, or leaves it.</summary>
    /// <exception cref="Diagnostics.FlameEdgeException">No job can be made from these tables.</exception>
    void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken);

    /// <summary>The decisions that can be described only after all rules have run.</summary>
    IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data) => [];
}
