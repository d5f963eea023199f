using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Rules;

/// <summary>Chooses the columns of texts that the model learns from. A learned model keeps its own.</summary>
internal sealed class CategoryRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        if (!draft.Settings.IsSet("datasets.*.categories", "datasets.*.features"))
        {
            var known = draft.Request.ModelFile?.Described?.Description.Categories;
            draft.Outline = draft.Outline with { Categories = known ?? Find(draft.TryRead(), data) };
        }
    }

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data)
    {
        if (draft.Outline is { HasOnlyLabel: false, Categories: [_, ..] categories })
        {
            var names = ShortList.Of(categories.Select(static name => $"'{PlainText.Short(name)}'"), most: 8);
            yield return new(
                $"The model also learns from {names}: each text is a category. To learn without texts, ",
                Setting.OfDataset("categories", "none")
            );
        }
    }

    // A network of the user's own has a fixed number of inputs.
    private static string[] Find(JobSpec? job, DataProfile data)
    {
        if (
            job is not { Model: { Kind: ModelSpec.TreesKind or "softmax" or "linear" or "mlp", Input: null } }
            || job.Datasets.Values.Any(static one => one.Standardize.Kind == "given")
            || SourceTable.SourcesOf(job) is not [{ Features: [], Categories: [], Window: null }, ..] sources
        )
        {
            return [];
        }

        try
        {
            return TextColumns.Of(sources, data.Reader.Read);
        }
        catch (DatasetException)
        {
            // The run reports the fault.
            return [];
        }
    }
}
