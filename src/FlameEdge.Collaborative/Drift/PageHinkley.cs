using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>The Page–Hinkley test for an increase of the mean. It resets after firing.</summary>
/// <remarks>
/// Fires when m − min m exceeds the threshold, with m = Σ (x − mean − tolerance). The mean is over all values so far, including x. Old
/// values are not forgotten.
/// </remarks>
/// <seealso href="https://doi.org/10.1145/2523813">Gama et al. 2014, section 3.2; after Page 1954</seealso>
internal sealed class PageHinkley(double tolerance = 0.005, double threshold = 20, int minimumCount = 30) : IDriftDetector, IRemembered
{
    private long _count;
    private double _mean;
    private double _sum;
    private double _least;

    public bool Add(double value)
    {
        _count++;
        _mean += (value - _mean) / _count;
        _sum += value - _mean - tolerance;
        _least = Math.Min(_least, _sum);
        if (_count < minimumCount || _sum - _least <= threshold)
        {
            return false;
        }

        _count = 0;
        _mean = 0;
        _sum = 0;
        _least = 0;
        return true;
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Long(_count);
        writer.Number(_mean);
        writer.Number(_sum);
        writer.Number(_least);
    }

    void IRemembered.Read(SnapshotReader reader) =>
        (_count, _mean, _sum, _least) = (reader.Long(), reader.Number(), reader.Number(), reader.Number());
}
