using FlameEdge.Models.Description;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning.Scoring;

/// <summary>A reason, found in the files, why a score may be too good.</summary>
/// <param name="Text">The warning.</param>
/// <param name="Column">The column that causes it; null if no single one does.</param>
internal sealed record FileDoubt(string Text, string? Column = null)
{
    /// <summary>False if the model has not learned from the column.</summary>
    public bool AppliesTo(DataDescription? description) =>
        Column is null
        || description?.Features.Any(one => StringComparer.OrdinalIgnoreCase.Equals(ComposedText.Of(one.Column), ComposedText.Of(Column)))
            != false;
}
