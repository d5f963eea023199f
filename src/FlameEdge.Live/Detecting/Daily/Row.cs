namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Creates rows of numbers in which NaN marks an unknown number.</summary>
internal static class Row
{
    /// <summary>Creates a row that is filled with NaN.</summary>
    public static T[] Unknown<T>(int length)
        where T : System.Numerics.IFloatingPointIeee754<T>
    {
        var row = new T[length];
        Array.Fill(row, T.NaN);
        return row;
    }
}
