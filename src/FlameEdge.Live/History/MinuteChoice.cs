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

    // The window of a minute that is over. The next window can arrive before the monitor's turn takes it.
    private HistoryRow? _due;

    // The windows of a backlog, one for each minute.
    private Queue<HistoryRow>? _earlier;

    /// <summary>Takes a window into the draw.</summary>
    public void Offer(HistoryRow row)
    {
        Close(row.Time);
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

    /// <summary>Takes a window of a backlog, which brings many minutes between two turns.</summary>
    public void OfferEarlier(HistoryRow row)
    {
        if (MinuteOf(row.Time) < _minute || (MinuteOf(row.Time) == _minute && _chosen is null))
        {
            return;
        }

        if (_due is { } due)
        {
            (_earlier ??= []).Enqueue(due);
            _due = null;
        }

        Offer(row);
    }

    /// <summary>Marks the windows that are not stored yet as unusual or usual, if they lie in this period.</summary>
    public void Mark(DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        _due = Marked(_due);
        _chosen = Marked(_chosen);

        HistoryRow? Marked(HistoryRow? waiting) =>
            waiting is { } row && row.Time >= from && row.Time <= to ? row with { IsUnusual = isUnusual } : waiting;
    }

    /// <summary>The oldest window of a minute that is over; null if there is none.</summary>
    public HistoryRow? TakeDue(DateTimeOffset now)
    {
        if (_earlier?.TryDequeue(out var earlier) == true)
        {
            return earlier;
        }

        _earlier = null;
        Close(now);
        var row = _due;
        _due = null;
        return row;
    }

    private void Close(DateTimeOffset now)
    {
        if (_due is null && MinuteOf(now) != _minute)
        {
            _due = _chosen;
            _chosen = null;
        }
    }

    private static long MinuteOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / 60;
}
