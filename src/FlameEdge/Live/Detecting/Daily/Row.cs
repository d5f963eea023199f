namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Rows of numbers in which NaN marks what is not known.</summary>
internal static class Row
{
    /// <summary>A row of which nothing is known.</summary>
    public static T[] Unknown<T>(int length)
        where T : System.Numerics.IFloatingPointIeee754<T>
    {
        var row = new T[length];
        Array.Fill(row, T.NaN);
        return row;
    }
}
