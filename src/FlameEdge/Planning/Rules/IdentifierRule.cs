using FlameEdge.Data.Csv;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>Reports columns of numbers that may be identifiers. The job itself leaves out row numbers and time stamps.</summary>
internal sealed class IdentifierRule : IPlanRule
{
    private ColumnValues[] _learned = [];

    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        ColumnValues[] suspects =
        [
            .. data.Columns.Where(static one => one.LooksLikeIdentifier && one.WhyNoFeature is null or ColumnUse.Empty),
        ];
        var source = suspects.Length == 0 ? null : draft.TryReadSource();
        var others = (source?.Ignore ?? draft.Outline.Ignore).Append(draft.Outline.Label);
        _learned = source is { Features: [_, ..] } ? [] : [.. suspects.Except(others.Select(data.Column).OfType<ColumnValues>())];
    }

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data) =>
        _learned.Select(static column => new Decision(
            $"'{column.Name}' looks like an identifier or a counter, and the model learns from it. If it measures nothing, ",
            Setting.OfDataset("ignore", column.Name)
        ));
}
