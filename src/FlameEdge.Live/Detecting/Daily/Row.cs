namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The rows of numbers and the lists of days that checks keep.</summary>
internal static class Row
{
    /// <summary>Creates a row that is filled with NaN, which marks an unknown number.</summary>
    public static T[] Unknown<T>(int length)
        where T : System.Numerics.IFloatingPointIeee754<T> => [.. Enumerable.Repeat(T.NaN, length)];

    /// <summary>Adds an item, and drops the oldest ones beyond a number.</summary>
    public static void Keep<T>(this List<T> items, T item, int most)
    {
        items.Add(item);
        items.RemoveRange(0, Math.Max(0, items.Count - most));
    }
}
