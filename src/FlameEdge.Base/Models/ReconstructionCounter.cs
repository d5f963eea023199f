using FlameEdge.Models.Description;

namespace FlameEdge.Models;

/// <summary>Adds up an autoencoder's errors. A row's error is the mean square of its differences. Not thread-safe.</summary>
/// <remarks>The baseline gives the mean of the scored rows for every row. No constant answer does better.</remarks>
internal sealed class ReconstructionCounter
{
    private readonly Dataset _data;
    private readonly float[] _row;
    private readonly float[] _mean;
    private readonly ErrorCounter _errors = new();
    private readonly MomentsCounter _fromMean = new();

    public ReconstructionCounter(Dataset data)
    {
        _data = data;
        _row = new float[data.FeatureCount];
        var sums = new double[data.FeatureCount];
        for (var row = 0; row < data.Count; row++)
        {
            data.CopyRow(row, _row);
            for (var at = 0; at < sums.Length; at++)
            {
                sums[at] += _row[at];
            }
        }

        _mean = Array.ConvertAll(sums, sum => (float)(sum / data.Count));
    }

    /// <summary>Counts the model's outputs for one row.</summary>
    public void Add(ReadOnlySpan<float> outputs, int row)
    {
        _data.CopyRow(row, _row);
        _errors.Add(ErrorOf(outputs));
        if (_errors.IsFinite)
        {
            _fromMean.Add(ErrorOf(_mean));
        }
    }

    /// <summary>The sums of at least one row; none if the model gave a value that is not finite.</summary>
    public IReadOnlyList<NumberSums> ToSums() => _errors.ToSums(_fromMean);

    private double ErrorOf(ReadOnlySpan<float> outputs)
    {
        var sum = 0.0;
        for (var at = 0; at < _row.Length; at++)
        {
            var difference = (double)outputs[at] - _row[at];
            sum += difference * difference;
        }

        return sum / _row.Length;
    }
}
