using System.IO.Hashing;
using System.Text;
using FlameEdge.Models;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Chooses one window of each minute, each with the same chance.</summary>
/// <param name="device">Seeds the draw, so that two devices choose differently.</param>
internal sealed class MinuteChoice(string device)
{
    private readonly ulong _key = XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(device));
    private HistoryRow? _chosen;
    private long _minute;
    private ulong _count;

    /// <summary>Takes a window into the draw.</summary>
    public void Offer(HistoryRow row)
    {
        if (_chosen is null)
        {
            _minute = MinuteOf(row.Time);
            _count = 0;
        }

        _count++;
        if (new PortableRandom(_key, (ulong)_minute, _count).NextDouble() * _count < 1)
        {
            _chosen = row;
        }
    }

    /// <summary>Marks the window that is not stored yet as unusual or usual, if it lies in this period.</summary>
    public void Mark(DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        if (_chosen is { } row && row.Time >= from && row.Time <= to)
        {
            _chosen = row with { IsUnusual = isUnusual };
        }
    }

    /// <summary>The window of a minute that is over; null if there is none.</summary>
    public HistoryRow? TakeDue(DateTimeOffset now)
    {
        if (_chosen is not { } row || MinuteOf(now) == _minute)
        {
            return null;
        }

        _chosen = null;
        return row;
    }

    private static long MinuteOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / 60;
}
