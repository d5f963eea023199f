using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Devices;

/// <summary>Computes for each device the median of the other devices' last means. Not thread-safe.</summary>
/// <param name="values">The values of a window.</param>
internal sealed class PeerMeans(IReadOnlyList<string> values)
{
    private const int FewestPeers = 2;

    // After a window, a device counts as a peer for this many times its usual interval.
    private const double FreshSteps = 1.5;

    // The means are sorted again when this part of the devices has sent. So a window costs about the same in a fleet of any size.
    private const int PartsOfFleet = 8;
    private readonly ValueChoice _means = ValueChoice.Means(values);
    private readonly Dictionary<string, Peer> _peers = new(StringComparer.Ordinal);
    private List<float>[]? _sorted;
    private float[]? _medians;
    private int _news;
    private TimeSpan _sortedUntil;

    /// <summary>
    /// Records a device's window, and returns the other devices' medians, valid until the next call. A median is NaN if fewer than two
    /// peers have a recent value.
    /// </summary>
    /// <param name="level">The device's topic level.</param>
    /// <param name="now">The monitor's clock.</param>
    /// <param name="step">The usual time between its windows.</param>
    public ReadOnlySpan<float> Exchange(string level, ReadOnlySpan<float> window, TimeSpan now, TimeSpan step)
    {
        var count = _means.Names.Length;
        if (!_peers.TryGetValue(level, out var own))
        {
            _peers[level] = own = new(Row.Unknown<float>(count), Row.Unknown<float>(count));
        }

        _medians ??= new float[count];
        _sorted ??= [.. _medians.Select(static _ => new List<float>())];
        if (_news * PartsOfFleet >= _peers.Count || now > _sortedUntil)
        {
            Sort(_sorted, now);
            _sortedUntil = now + (step / PartsOfFleet);
        }

        for (var field = 0; field < count; field++)
        {
            _medians[field] = MedianWithout(_sorted[field], own.Sorted[field]);
        }

        _means.Pick(window).CopyTo(own.Last);
        own.FreshUntil = now + (step * FreshSteps);
        _news++;
        return _medians;
    }

    /// <summary>Removes a device.</summary>
    public void Forget(string level) => _peers.Remove(level);

    private static float MedianWithout(List<float> sorted, float own)
    {
        var skipped = float.IsNaN(own) ? sorted.Count : sorted.BinarySearch(own);
        var count = float.IsNaN(own) ? sorted.Count : sorted.Count - 1;
        var lower = (count - 1) / 2;
        var upper = count / 2;
        return count < FewestPeers
            ? float.NaN
            : (sorted[lower < skipped ? lower : lower + 1] / 2) + (sorted[upper < skipped ? upper : upper + 1] / 2);
    }

    private void Sort(List<float>[] sorted, TimeSpan now)
    {
        _news = 0;
        for (var field = 0; field < sorted.Length; field++)
        {
            sorted[field].Clear();
            foreach (var peer in _peers.Values)
            {
                peer.Sorted[field] = now <= peer.FreshUntil ? peer.Last[field] : float.NaN;
                if (!float.IsNaN(peer.Sorted[field]))
                {
                    sorted[field].Add(peer.Sorted[field]);
                }
            }

            sorted[field].Sort();
        }
    }

    // A device's last means, and those of them that are in the sorted lists.
    private sealed record Peer(float[] Last, float[] Sorted)
    {
        public TimeSpan FreshUntil { get; set; } = TimeSpan.MinValue;
    }
}
