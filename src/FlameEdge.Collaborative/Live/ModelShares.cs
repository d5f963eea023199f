using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Weights the three models of a live site by how often later labels confirmed each. Not thread-safe.</summary>
internal sealed class ModelShares(int classCount) : IRemembered
{
    private const double Sharpness = 0.02;
    private const int Enough = 64;

    // The counts decay by half a percent in sixteen rows.
    private static readonly double s_kept = Math.Pow(0.995, 1.0 / 16);
    private readonly double[] _right = new double[3];
    private readonly double[] _seen = new double[classCount];
    private double _total;
    private long _judged;

    /// <summary>The accuracy of always predicting the most frequent class, in [0, 1].</summary>
    public double Trivial => _total == 0 ? 0 : _seen.Max() / _total;

    /// <summary>True if enough labels have arrived to compare the models.</summary>
    public bool AreProven => _judged >= Enough;

    /// <summary>Rates the models when the label of a classified row arrives.</summary>
    public void Judge(int label, Naming named)
    {
        _judged++;
        _total = (_total * s_kept) + 1;
        for (var other = 0; other < _seen.Length; other++)
        {
            _seen[other] = (_seen[other] * s_kept) + (other == label ? 1 : 0);
        }

        Count(Source.Own, named.By.Own);
        Count(Source.Borrowed, named.By.Borrowed);
        Count(Source.Past, named.By.Past);

        void Count(Source source, int name) => _right[(int)source] = (_right[(int)source] * s_kept) + (name == label ? 1 : 0);
    }

    /// <summary>Returns the weights of the site's own, the borrowed and the past model. They add up to 1.</summary>
    /// <param name="isYoung">
    /// True if the site's own model has hardly learned and cannot classify the row. A borrowed model then decides alone until labels
    /// arrive.
    /// </param>
    /// <param name="hasBorrowed">Whether there is a borrowed model.</param>
    /// <param name="hasPast">Whether there is a past one.</param>
    public (double Own, double Borrowed, double Past) Of(bool isYoung, bool hasBorrowed, bool hasPast)
    {
        if (_judged < Enough)
        {
            return isYoung && hasBorrowed ? (0, 1, 0) : (1, 0, 0);
        }

        // An earlier state of the site's own model makes similar mistakes, so it helps only if it is the better one.
        var own = Weight(Source.Own);
        var borrowed = hasBorrowed && IsUseful(Source.Borrowed) ? Weight(Source.Borrowed) : 0;
        var past = hasPast && IsUseful(Source.Past) && _right[(int)Source.Past] > _right[(int)Source.Own] ? Weight(Source.Past) : 0;
        var sum = own + borrowed + past;
        return sum == 0 ? (1, 0, 0) : (own / sum, borrowed / sum, past / sum);

        // Subtract the best count, so that the exponential cannot overflow.
        double Weight(Source source) => Math.Exp(Sharpness * (_right[(int)source] - _right.Max()));
        bool IsUseful(Source source) => _right[(int)source] / _total > Trivial;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Numbers(_right);
        writer.Numbers(_seen);
        writer.Number(_total);
        writer.Long(_judged);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        reader.Numbers(_right);
        reader.Numbers(_seen);
        (_total, _judged) = (reader.Number(), reader.Long());
    }
}
