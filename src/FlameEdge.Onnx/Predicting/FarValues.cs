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
    private readonly ILookup<int, float> _learned;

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

        var byName = places.ToLookup(static one => one.Key, static one => one.Value, StringComparer.OrdinalIgnoreCase);
        _learned = (description.Cells?.FailedReads ?? [])
            .SelectMany(read => byName[read.Column], static (read, place) => (Place: place, Value: (float)read.Value))
            .ToLookup(static read => read.Place, static read => read.Value);

        // A model that does not list its failed reads may know any as a class, and an autoencoder finds them unusual.
        // A window may reach the end of its sensor's range in a real fault.
        RefusesFailedReads =
            _columns.Length > 0
            && description is { PredictsInput: false, Window: null } and ({ HasFailedReads: false } or { Cells: not null });
    }

    /// <summary>True if a failed read that the model has not learned is not taken as a value.</summary>
    public bool RefusesFailedReads { get; }

    /// <summary>The place of the first failed read in a row that is not taken as a value; -1 for none.</summary>
    public int FailedIn(ReadOnlySpan<float> row)
    {
        foreach (var (place, mean, deviation) in RefusesFailedReads ? _columns : [])
        {
            if (Math.Abs(row[place] - mean) > _far * deviation && IsFailed(row[place], mean, deviation) && !IsLearned(place, row[place]))
            {
                return place;
            }
        }

        return -1;
    }

    /// <summary>True if some row has such a read.</summary>
    /// <param name="rows">[rows, <paramref name="width"/>].</param>
    public bool AreIn(ReadOnlySpan<float> rows, int width)
    {
        for (var start = 0; start < rows.Length; start += width)
        {
            if (FailedIn(rows.Slice(start, width)) >= 0)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Reports the place of each number in a row that is taken as a value, but may be a failed read.</summary>
    public void Find(ReadOnlySpan<float> row, Action<int> found)
    {
        foreach (var (place, mean, deviation) in _columns)
        {
            var distance = Math.Abs(row[place] - mean);
            if (
                distance > DataDescription.MostDeviations * deviation
                && (distance > _far * deviation ? !RefusesFailedReads || !IsFailed(row[place], mean, deviation) : IsCode(row[place], mean))
                && !IsLearned(place, row[place])
            )
            {
                found(place);
            }
        }
    }

    private bool IsLearned(int place, float value) => _learned[place].Contains(value);

    private static bool IsFailed(float value, double mean, double deviation) =>
        float.IsFinite(value) && (IsCode(value, mean) || Math.Abs(value - mean) > SureSizes * (Math.Abs(mean) + deviation));

    // 999 is a real pressure among values near 1013. The rounding undoes that of a float.
    private static bool IsCode(double value, double mean) =>
        Math.Abs(value - mean) > Math.Abs(mean) && LoggerCodes.Has(Math.Round(value, 3));
}
