using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Rules;

/// <summary>Gives a network one step a round if the sites' classes are non-IID, so that no site adapts it to its own classes.</summary>
internal sealed class TrainingRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        var isOpen = !draft.Request.IsCanoe && !draft.Settings.IsSet("training", "optimizer", "topology", "rounds.count");
        if (isOpen && !draft.Outline.Model.IsTrees && draft.TryRead() is { } job && MayTakeSingleSteps(job))
        {
            draft.Outline = draft.Outline with { TakesSingleSteps = LacksClasses(job, data) };
        }
    }

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data) =>
        draft.Outline.TakesSingleSteps
            ?
            [
                new(
                    "The sites have different classes, so each takes one step a round, with fedadam. For whole epochs, ",
                    new("optimizer.kind", "fedavg")
                ),
            ]
            : [];

    // The other features of a job need their own rates, and no measurement covers them.
    private static bool MayTakeSingleSteps(JobSpec job) =>
        job.Model is { Kind: "softmax" or "mlp" or "onnx", LastLayer: null, IsOnlyScored: false }
        && job is { Robust: null, Privacy: null, SecureAggregation: null, Personal: null, Sampler: null }
        && SourceTable.SourcesOf(job) is [{ PredictsNumbers: false, Bands: [], Window: not { IsRaw: true } }, ..];

    private static bool LacksClasses(JobSpec job, DataProfile data)
    {
        try
        {
            return SiteClasses.AreLacking(job, data.Reader.Read);
        }
        catch (DatasetException)
        {
            // The run reports the fault.
            return false;
        }
    }
}
