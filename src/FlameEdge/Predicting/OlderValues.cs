using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Predicting;

/// <summary>
/// Finds the inputs that hold earlier values of the predicted column, or parts of the time. A row without them gets no prediction,
/// because training skips such rows too.
/// </summary>
internal sealed class OlderValues(Predictor predictor)
{
    private readonly IReadOnlyList<string> _numbers = predictor.Columns.Numbers;

    // The indices of these inputs in a row.
    private readonly int[] _places =
    [
        .. predictor
            .Columns.Numbers.Index()
            .IntersectBy(
                predictor
                    .Description.Features.Where(static feature => feature is { NeedsTime: true, IsHistory: false })
                    .Select(static feature => feature.Input),
                static input => input.Item,
                StringComparer.Ordinal
            )
            .Select(static input => input.Index),
    ];

    /// <summary>What to do about a file that lacks such an input.</summary>
    public static string RemedyFor(string input) =>
        input is CalendarFeatures.Hour or CalendarFeatures.Weekday ? "Give each row its time." : "Begin the file that much earlier.";

    /// <summary>The name of the first such input that a row lacks; null if it has all.</summary>
    public string? Lacking(MeasuredRows rows, int row) => Lacking(rows.Numbers.AsSpan(row * _numbers.Count));

    /// <inheritdoc cref="Lacking(MeasuredRows, int)"/>
    public string? Lacking(ReadOnlySpan<float> row)
    {
        foreach (var place in _places)
        {
            if (float.IsNaN(row[place]))
            {
                return _numbers[place];
            }
        }

        return null;
    }
}
