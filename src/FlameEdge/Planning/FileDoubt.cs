using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;

namespace FlameEdge.Planning;

/// <summary>A reason, found in the files, why a score may be too good.</summary>
/// <param name="Text">The warning.</param>
/// <param name="Column">The column that causes it; null if no single one does.</param>
internal sealed record FileDoubt(string Text, string? Column = null)
{
    /// <summary>False if the model has not learned from the column.</summary>
    public bool AppliesTo(DataDescription? description)
    {
        if (Column is null || description is null)
        {
            return true;
        }

        // The name of a window's feature begins with its column.
        var column = ComposedText.Of(Column);
        var features = description.Features.Select(static one => ComposedText.Of(one.Column));
        return description.Window is null
            ? features.Contains(column, StringComparer.OrdinalIgnoreCase)
            : features.Any(name => name.StartsWith($"{column} ", StringComparison.OrdinalIgnoreCase));
    }
}
