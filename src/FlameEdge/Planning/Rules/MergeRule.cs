using FlameEdge.JobFile.Reading;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Rules;

/// <summary>Makes one dataset of many files. Trees grow from sums over all rows, so their model is equally good.</summary>
internal sealed class MergeRule : IPlanRule
{
    // Each trainer stores its update in each round. With hundreds of trainers on one machine, trees would take half an hour.
    private const int MaxTrainers = 20;

    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken) =>
        draft.Outline = draft.Outline with { IsMerged = draft.Outline is { Model.IsTrees: true, Paths.Count: > MaxTrainers } };

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data)
    {
        if (draft.Outline.IsMerged && DatasetEntry.Of(draft.Settings.TreeOf(draft.Outline))?["merge"] is SpecScalar { Text: "true" })
        {
            yield return new(
                $"The {draft.Outline.Paths.Count} files are one dataset, which is much faster. For one gateway per file, ",
                Setting.OfDataset("merge", "false")
            );
        }
    }
}
