using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>Splits a dataset by rows that are drawn with a seed.</summary>
internal static class RowSplit
{
    /// <summary>Splits a dataset into kept and held-out rows, both in their original order. At least one row is kept.</summary>
    /// <param name="data">At least one row.</param>
    /// <param name="share">The share to hold out, in [0, 1). The number of rows is rounded down.</param>
    /// <param name="seed">
    /// Chooses the rows. With measured values, the last rows are always held out, because rows in the middle resemble their kept
    /// neighbours.
    /// </param>
    /// <param name="floor">Each class keeps at least so many rows. If fewer would be held out, none is.</param>
    public static (Dataset Kept, Dataset HeldOut) Of(Dataset data, double share, ulong seed, RowFloor floor = default)
    {
        int[] order = [.. Enumerable.Range(0, data.Count)];
        if (data.HasNumbers)
        {
            Array.Reverse(order);
        }
        else
        {
            new PortableRandom(seed).Shuffle(order);
        }

        var held = Math.Clamp((int)(share * data.Count), 0, Math.Max(0, data.Count - 1));
        var left = order.CountBy(row => data.Labels.Span[row]).ToDictionary();
        int[] heldOut = [.. order[..held].Where(row => floor.Names(--left[data.Labels.Span[row]]))];
        heldOut = floor.Withholds(heldOut.Length) ? [] : heldOut;
        return (Rows(data, order.Except(heldOut)), Rows(data, heldOut));
    }

    /// <summary>Returns the rows with the given indices, in ascending order.</summary>
    public static Dataset Rows(Dataset data, IEnumerable<int> indices) => data.Of([.. indices.Order()]);
}
