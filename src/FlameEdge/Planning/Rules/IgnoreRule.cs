using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>Checks the columns that the user leaves out.</summary>
internal sealed class IgnoreRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken) =>
        draft.Outline = draft.Outline with
        {
            Ignore =
            [
                .. draft.Request.Ignore.SelectMany(text => NamesIn(text.Trim(), draft.Request, data)).Distinct(StringComparer.Ordinal),
            ],
        };

    // People also write several names with commas between them. A range, such as p0..p9, is checked when the job runs.
    private static string[] NamesIn(string text, PlanRequest request, DataProfile data)
    {
        var option = $"{request.Remedies.NameOf(RequestPart.Ignore)} {text}";
        var names = data.Column(text) is null ? text.Split(',', StringSplitOptions.TrimEntries) : [text];
        foreach (var name in names.Where(static name => !name.Contains("..", StringComparison.Ordinal)))
        {
            if (data.Column(name) is not { } column)
            {
                var hint = FaultText.Hint(name, [.. data.Columns.Select(static other => other.Name)]);
                throw new DatasetException($"{option}: no file has a column '{name}'{hint}");
            }

            if (column == data.Column(request.Label))
            {
                throw new TopologyException($"{option}: '{name}' is the label, which is never a feature; leave it out here");
            }
        }

        return names;
    }
}
