using FlameEdge.Data;
using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Finds the numbers of a row that lie far from the learned ones, which only a pooled scale shows. Thread-safe.</summary>
internal sealed class FarValues
{
    // A run takes a gap of ten ranges for a failed read, and values range over at least three deviations.
    private const double FarDeviations = 30;

    // No measurement is this many times the size of the others.
    private const double SureSizes = 1e6;

    private readonly (int Place, double Mean, double Deviation)[] _columns;
    private readonly double _far;

    public FarValues(DataDescription description)
    {
        var places = MeasuredColumns.Of(description).Numbers.Index().ToDictionary(static one => one.Item, static one => one.Index);
        var isKnown = description is { Standardize: "pooled", HasNeutralScale: false, Axes: null };
        _columns =
        [
            .. from feature in isKnown ? description.Features : []
            where feature is { Kind: "value" or "lag", Mean: [_], Deviation: [_] }
            select (places[feature.Input], feature.Mean![0] / description.Scale, Math.Abs(feature.Deviation![0] / description.Scale)),
        ];

        // A value that k of n learned rows have is at most the root of n / k deviations from their mean.
        _far = Math.Max(FarDeviations, Math.Sqrt((double)description.Rows / FailedReadSearch.RowsOfState));

        // A model that has learned from failed reads may know them as a class, and an autoencoder finds them unusual.
        // A window may reach the end of its sensor's range in a real fault.
        RefusesFailedReads = _columns.Length > 0 && description is { HasFailedReads: false, PredictsInput: false, Window: null };
    }

    /// <summary>True if a row with a failed read gets no prediction.</summary>
    public bool RefusesFailedReads { get; }

    /// <summary>The place of the first failed read that leaves a row without a prediction; -1 for none.</summary>
    public int FailedIn(ReadOnlySpan<float> row)
    {
        foreach (var (place, mean, deviation) in RefusesFailedReads ? _columns : [])
        {
            var distance = Math.Abs(row[place] - mean);
            if (
                distance > _far * deviation
                && float.IsFinite(row[place])
                && (IsCode(row[place], mean) || distance > SureSizes * (Math.Abs(mean) + deviation))
            )
            {
                return place;
            }
        }

        return -1;
    }

    /// <summary>Reports the place of each number in a row that may be a failed read.</summary>
    public void Find(ReadOnlySpan<float> row, Action<int> found)
    {
        foreach (var (place, mean, deviation) in _columns)
        {
            var distance = Math.Abs(row[place] - mean);
            if (distance > DataDescription.MostDeviations * deviation && (distance > _far * deviation || IsCode(row[place], mean)))
            {
                found(place);
            }
        }
    }

    // 999 is a real pressure among values near 1013. The rounding undoes that of a float.
    private static bool IsCode(double value, double mean) =>
        Math.Abs(value - mean) > Math.Abs(mean) && LoggerCodes.Has(Math.Round(value, 3));
}
