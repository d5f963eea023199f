using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>
/// Fires when a batch's error is well above the site's prequential error. This is our design; the paper specifies only that a rise in error
/// triggers.
/// </summary>
/// <remarks>
/// The reference μ is an exponential mean over about 100 quiet batches, and at least 0.02; σ = √(μ(1 − μ)/B). It fires above μ + 3σ, or on
/// the second batch in a row above μ + 2σ. A batch with a raised error does not change the reference, unless the error stays raised for
/// more than 20 batches.
/// </remarks>
/// <param name="batchSize">The number of values in a batch. Sizes below 8 are raised to 8.</param>
internal sealed class ErrorTrigger(int batchSize) : IDriftDetector, IRemembered
{
    private const double Floor = 0.02;
    private const double Memory = 100;
    private const int LongestDoubt = 20;
    private readonly int _size = Math.Max(8, batchSize);
    private double _errors;
    private int _values;
    private long _quiet;
    private double _mean;
    private int _raised;

    /// <summary>μ: the site's usual error, in [0.02, 1].</summary>
    public double Reference => Math.Max(Floor, _mean);

    public bool Add(double value)
    {
        _errors += value;
        if (++_values < _size)
        {
            return false;
        }

        var error = _errors / _values;
        _errors = 0;
        _values = 0;
        return Judge(error);
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Number(_errors);
        writer.Whole(_values);
        writer.Long(_quiet);
        writer.Number(_mean);
        writer.Whole(_raised);
    }

    void IRemembered.Read(SnapshotReader reader) =>
        (_errors, _values, _quiet, _mean, _raised) = (reader.Number(), reader.Whole(), reader.Long(), reader.Number(), reader.Whole());

    private bool Judge(double error)
    {
        var deviation = Math.Sqrt(Reference * (1 - Reference) / _size);
        var isKnown = _quiet >= 10;
        var fires = isKnown && (error > Reference + (3 * deviation) || (_raised > 0 && error > Reference + (2 * deviation)));
        var isRaised = isKnown && error > Reference + (2 * deviation);
        _raised = isRaised ? _raised + 1 : 0;
        if (!isRaised || _raised > LongestDoubt)
        {
            _quiet++;
            _mean += (error - _mean) / Math.Min(_quiet, Memory);
        }

        return fires;
    }
}
