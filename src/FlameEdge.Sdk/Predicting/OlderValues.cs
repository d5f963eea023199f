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
                predictor.Description.Features.Where(static feature => feature.NeedsTime).Select(static feature => feature.Input),
                static input => input.Item,
                StringComparer.Ordinal
            )
            .Select(static input => input.Index),
    ];

    /// <summary>What to do about a file that lacks such an input.</summary>
    public static string RemedyFor(string input) =>
        input is CalendarFeatures.Hour or CalendarFeatures.Weekday ? "Give each row its time." : "Begin the file that much earlier.";

    /// <summary>The name of the first such input that a row lacks; null if it has all.</summary>
    public string? Lacking(MeasuredRows rows, int row)
    {
        var at = Array.FindIndex(_places, place => float.IsNaN(rows.Numbers[(row * _numbers.Count) + place]));
        return at < 0 ? null : _numbers[_places[at]];
    }
}
