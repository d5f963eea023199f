using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Rates the predictions of one neighbour's models at this site. Not thread-safe.</summary>
internal sealed class Lender : IRemembered
{
    private const int Enough = 64;
    private const int FirstBan = 500;
    private static readonly double s_kept = Math.Pow(0.995, 1.0 / 16);
    private double _right;
    private double _total;
    private long _judgedFrom;
    private long _bannedUntil;
    private long _ban = FirstBan;

    /// <summary>True while the neighbour is not asked, because its models were no better than predicting the most frequent class.</summary>
    public bool IsBanned(long row) => row < _bannedUntil;

    /// <summary>
    /// Rates one prediction of the neighbour's models once its label has arrived. Returns true if this bans the neighbour.
    /// </summary>
    /// <param name="wasRight">Whether the model was right.</param>
    /// <param name="trivial">The accuracy of always predicting the most frequent class.</param>
    /// <param name="namedAt">The row's number.</param>
    /// <param name="now">The number of the newest row.</param>
    public bool Judge(bool wasRight, double trivial, long namedAt, long now)
    {
        if (namedAt < _judgedFrom)
        {
            return false; // The prediction was made before the neighbour's last ban.
        }

        _total = (_total * s_kept) + 1;
        _right = (_right * s_kept) + (wasRight ? 1 : 0);
        if (_total < Enough || _right / _total > trivial)
        {
            return false;
        }

        _judgedFrom = now + 1;
        _bannedUntil = now + _ban;
        _right = 0;
        _total = 0;
        _ban *= 2;
        return true;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Number(_right);
        writer.Number(_total);
        writer.Long(_judgedFrom);
        writer.Long(_bannedUntil);
        writer.Long(_ban);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) =>
        (_right, _total, _judgedFrom, _bannedUntil, _ban) = (reader.Number(), reader.Number(), reader.Long(), reader.Long(), reader.Long());
}
