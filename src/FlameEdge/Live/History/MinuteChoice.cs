using System.IO.Hashing;
using System.Text;
using FlameEdge.Models;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Chooses one window of each minute, each with the same chance.</summary>
/// <param name="device">The choices of two devices differ.</param>
internal sealed class MinuteChoice(string device)
{
    private readonly ulong key = XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(device));
    private HistoryRow? chosen;
    private long minute;
    private ulong count;

    /// <summary>Takes a window into the draw.</summary>
    public void Offer(HistoryRow row)
    {
        if (chosen is null)
        {
            minute = MinuteOf(row.Time);
count = 0;
        }

        count++;
        if (new PortableRandom(key, (ulong)minute, count).NextDouble() * count < 1)
        {
            chosen = row;
        }
    }

    /// <summary>Lets the window that is not stored yet count as unusual, or as usual, if it is of this time.</summary>
    public void Mark(DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        if (chosen is { } row && row.Time >= from && row.Time <= to)
        {
            chosen = row with { IsUnusual = isUnusual };
        }
    }

    /// <summary>The window of a minute that is over; null where there is none.</summary>
    public HistoryRow? TakeDue(DateTimeOffset now)
    {
        if (chosen is not { } row || MinuteOf(now) == minute)
        {
            return null;
        }

        chosen = null;
        return row;
    }

    private static long MinuteOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / 60;
}
