using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Regression;

/// <summary>
/// Tracks a site's recent predictions: its usual error, rises of that error, and how often predictions are in the right region.
/// </summary>
internal sealed class RegionWatch(int regionCount) : IRemembered
{
    private const double LeastError = 1e-6;
    private const int Memory = 100;
    private const int RecallMemory = 50;
    private readonly PageHinkley _trigger = new(tolerance: 0.1, threshold: 20);
    private readonly double[] _recall = new double[regionCount];
    private double _usual;
    private long _batches;

    /// <summary>Mean absolute error of about the last hundred batches, above 0.</summary>
    public double UsualError => Math.Max(_usual, LeastError);

    /// <summary>Share of a region's last rows that were predicted to lie in it.</summary>
    public double Recall(int region) => _recall[region];

    /// <summary>Adds a batch. Returns true if the error has risen enough for an alarm.</summary>
    /// <param name="values">[rows].</param>
    /// <param name="predicted">[rows].</param>
    /// <param name="labels">Regions of the values.</param>
    /// <param name="found">Regions of the predictions.</param>
    /// <param name="seen">Rows of a region before this batch.</param>
    public bool Add(ReadOnlySpan<float> values, float[] predicted, int[] labels, int[] found, Func<int, long> seen)
    {
        var error = 0.0;
        for (var row = 0; row < values.Length; row++)
        {
            error += Math.Abs(predicted[row] - values[row]) / values.Length;
            _recall[labels[row]] +=
                ((found[row] == labels[row] ? 1 : 0) - _recall[labels[row]]) / Math.Min(seen(labels[row]) + 1, RecallMemory);
        }

        var alarm = _batches > 0 && _trigger.Add(error / UsualError);
        _batches++;
        _usual += (error - _usual) / Math.Min(_batches, Memory);
        return alarm;
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        ((IRemembered)_trigger).Write(writer);
        writer.Items(_recall, writer.Number);
        writer.Number(_usual);
        writer.Long(_batches);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        ((IRemembered)_trigger).Read(reader);
        reader.NumbersUpTo(_recall, "it has other regions");
        (_usual, _batches) = (reader.Number(), reader.Long());
    }
}
