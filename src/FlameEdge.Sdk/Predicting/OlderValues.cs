using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Predicting;

/// <summary>The inputs of a model that are older values of what it predicts. A row without them gets no prediction, as such rows are not learned from either.</summary>
internal sealed class OlderValues(Predictor predictor)
{
    private readonly IReadOnlyList<string> _numbers = predictor.Columns.Numbers;

    // Their places in a row.
    private readonly int[] _places =
    [
        .. predictor
            .Columns.Numbers.Index()
            .IntersectBy(
                predictor.Description.Features.Where(static feature => feature.Kind == "lag").Select(static feature => feature.Input),
                static input => input.Item,
                StringComparer.Ordinal
            )
            .Select(static input => input.Index),
    ];

    /// <summary>The first that a row lacks; null where it has all.</summary>
    public string? Lacking(MeasuredRows rows, int row)
    {
        var at = Array.FindIndex(_places, place => float.IsNaN(rows.Numbers[(row * _numbers.Count) + place]));
        return at < 0 ? null : _numbers[_places[at]];
    }
}
