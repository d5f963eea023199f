using FlameEdge.JobFile.Reading;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>
/// Keeps the counter of cycles or hours if each file is one life. A job leaves out counters as row numbers, unless it lists them under
/// <c>features</c>.
/// </summary>
internal sealed class AgeRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        if (!draft.Split.HoldsOutLives || draft.TryReadSource() is not { Features: [], Window: null } source)
        {
            return;
        }

        var job = draft.Outline;
        var others = Names([
            job.Label,
            .. source.Ignore,
            .. source.Time,
            .. source.Rows.Where.Keys,
            .. source.Labels.Select(static label => label.Column),
        ]);
        var columns = data.LabelsOf(job).Inputs.Where(one => !others.Contains(ComposedText.Of(one.Name))).ToList();

        // A learned network gets no further input.
        var taken = Names((draft.Request.ModelFile?.Described?.Description.Features ?? []).Select(static one => one.Column));
        columns.RemoveAll(one => job.IsDeep && one.IsAge && !taken.Contains(ComposedText.Of(one.Name)));

        // A job without other columns learns from its counters anyway. Under 'features', a name such as p0..p9 would be a range.
        if (columns.Exists(static one => one.IsAge) && !columns.TrueForAll(static one => one.IsAge) && !columns.Exists(IsLikeRange))
        {
            draft.Outline = job with { Features = [.. columns.Select(static one => one.Name)] };
        }
    }

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data)
    {
        if (draft.Outline.Features.Where(name => data.Column(name) is { IsAge: true }).ToList() is [_, ..] ages)
        {
            var names = string.Join(", ", ages.Select(static name => $"'{name}'"));
            yield return new(
                $"Each file seems to be one life, so the model also learns from its age: {names}. If that only counts rows, ",
                Setting.OfDataset("ignore", ages)
            );
        }
    }

    private static HashSet<string> Names(IEnumerable<string> names) =>
        names.Select(ComposedText.Of).ToHashSet(StringComparer.OrdinalIgnoreCase);

    private static bool IsLikeRange(ColumnValues column) =>
        column.Name.Contains("..", StringComparison.Ordinal) && char.IsAsciiDigit(column.Name[^1]);
}
