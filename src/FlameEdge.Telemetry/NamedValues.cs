namespace FlameEdge.Telemetry;

/// <summary>Reorders the columns of rows. A column has one value, or the raw samples of a field.</summary>
internal static class NamedValues
{
    /// <summary>Copies columns of a row. A column at the place -1 is missing.</summary>
    /// <param name="samples">The samples of a column; 0 if a column is one value.</param>
    public static float[] Pick(ReadOnlySpan<float> row, ReadOnlySpan<int> places, int samples)
    {
        var width = Math.Max(1, samples);
        var picked = new float[places.Length * width];
        Array.Fill(picked, float.NaN);
        for (var column = 0; column < places.Length; column++)
        {
            if (places[column] >= 0)
            {
                row.Slice(places[column] * width, width).CopyTo(picked.AsSpan(column * width));
            }
        }

        return picked;
    }
}
