using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>How well the models of one neighbour do here. Not thread-safe.</summary>
internal sealed class Lender : IRemembered
{
    private const int Enough = 64;
    private const int FirstBan = 500;
    private static readonly double s_kept = Math.Pow(0.995, 1.0 / 16);
    private double right;
    private double total;
    private long judgedFrom;
    private long bannedUntil;
    private long ban = FirstBan;

    /// <summary>True while it is not asked, because its models were no better than naming the most frequent class.</summary>
    public bool IsBanned(long row) => row < bannedUntil;

    /// <summary>A label has come for a row that one of its models named; true where it is banned for that.</summary>
    /// <param name="wasRight">Whether the model was right.</param>
    /// <param name="trivial">What naming the most frequent class would have reached.</param>
    /// <param name="namedAt">The row's number.</param>
    /// <param name="now">The number of the newest row.</param>
    public bool Judge(bool wasRight, double trivial, long namedAt, long now)
    {
        if (namedAt < judgedFrom)
        {
            return false; // From before its last ban.
        }

        total = (total * s_kept) + 1;
        right = (right * s_kept) + (wasRight ? 1 : 0);
        if (total < Enough || right / total > trivial)
        {
            return false;
        }

        judgedFrom = now + 1;
bannedUntil = now + ban;
        right = 0;
total = 0;
        ban *= 2;
        return true;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Number(right);
        writer.Number(total);
        writer.Long(judgedFrom);
        writer.Long(bannedUntil);
        writer.Long(ban);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) =>
        (right, total, judgedFrom, bannedUntil, ban) = (reader.Number(), reader.Number(), reader.Long(), reader.Long(), reader.Long());
}
