using System.Runtime.CompilerServices;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>The bins of a standardized value. All features have the same limits, so trainers need not agree on any.</summary>
internal static class TreeBins
{
    public const int Count = 128;

    /// <summary>The bin of a node without a split: all rows go left.</summary>
    public const int NoSplit = Count;

    /// <summary>A cell has 2⁴ bins.</summary>
    public const int CellBits = 4;

    /// <summary>The number of bins in a cell. A shift is below this number.</summary>
    public const int CellWidth = 1 << CellBits;

    /// <summary>
    /// The number of cells per feature. A row's cell is (bin + shift) / <see cref="CellWidth"/>, so the shift needs one more cell.
    /// </summary>
    public const int Cells = (Count / CellWidth) + 1;

    // Values that differ only in these last bits are at most 1/32 apart, so at most one limit lies between them.
    private const int IgnoredBits = 18;

    // The lowest bin for each range of values that differ only in the ignored bits, at most the last bin with a limit. The table saves a
    // search for each value.
    private static readonly byte[] s_lowestBins = FindLowestBins();

    /// <summary>The inclusive upper limits of the bins, in deviations: 0.5 sinh(2.8 (i − 63.5) / 64) for i = 1…127.</summary>
    /// <remarks>They are literals because sinh differs in its last bit between systems. Stored models depend on them.</remarks>
    public static ReadOnlySpan<float> Limits =>
        [
            -3.8337953f,
            -3.668262f,
            -3.509751f,
            -3.357959f,
            -3.2125955f,
            -3.073382f,
            -2.940052f,
            -2.8123505f,
            -2.6900327f,
            -2.5728648f,
            -2.4606223f,
            -2.3530903f,
            -2.250063f,
            -2.151343f,
            -2.0567415f,
            -1.9660774f,
            -1.8791772f,
            -1.7958744f,
            -1.7160095f,
            -1.6394297f,
            -1.5659883f,
            -1.4955448f,
            -1.4279644f,
            -1.3631176f,
            -1.3008803f,
            -1.2411335f,
            -1.1837624f,
            -1.1286577f,
            -1.0757136f,
            -1.0248288f,
            -0.9759059f,
            -0.92885125f,
            -0.8835747f,
            -0.8399897f,
            -0.7980128f,
            -0.75756353f,
            -0.7185645f,
            -0.6809411f,
            -0.64462125f,
            -0.60953546f,
            -0.57561654f,
            -0.54279953f,
            -0.5110217f,
            -0.48022208f,
            -0.45034182f,
            -0.4213237f,
            -0.39311212f,
            -0.3656531f,
            -0.33889407f,
            -0.31278384f,
            -0.28727236f,
            -0.26231083f,
            -0.23785149f,
            -0.21384746f,
            -0.19025281f,
            -0.16702238f,
            -0.1441117f,
            -0.12147689f,
            -0.09907464f,
            -0.076862045f,
            -0.054796603f,
            -0.032836057f,
            -0.010938372f,
            0.010938372f,
            0.032836057f,
            0.054796603f,
            0.076862045f,
            0.09907464f,
            0.12147689f,
            0.1441117f,
            0.16702238f,
            0.19025281f,
            0.21384746f,
            0.23785149f,
            0.26231083f,
            0.28727236f,
            0.31278384f,
            0.33889407f,
            0.3656531f,
            0.39311212f,
            0.4213237f,
            0.45034182f,
            0.48022208f,
            0.5110217f,
            0.54279953f,
            0.57561654f,
            0.60953546f,
            0.64462125f,
            0.6809411f,
            0.7185645f,
            0.75756353f,
            0.7980128f,
            0.8399897f,
            0.8835747f,
            0.92885125f,
            0.9759059f,
            1.0248288f,
            1.0757136f,
            1.1286577f,
            1.1837624f,
            1.2411335f,
            1.3008803f,
            1.3631176f,
            1.4279644f,
            1.4955448f,
            1.5659883f,
            1.6394297f,
            1.7160095f,
            1.7958744f,
            1.8791772f,
            1.9660774f,
            2.0567415f,
            2.151343f,
            2.250063f,
            2.3530903f,
            2.4606223f,
            2.5728648f,
            2.6900327f,
            2.8123505f,
            2.940052f,
            3.073382f,
            3.2125955f,
            3.357959f,
            3.509751f,
            3.668262f,
            3.8337953f,
            4.0066676f,
        ];

    /// <summary>The bin of a value. A missing value counts as the mean, which is zero.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Of(float value)
    {
        var known = float.IsNaN(value) ? 0 : value;
        var lowest = s_lowestBins[BitConverter.SingleToUInt32Bits(known) >> IgnoredBits];
        return lowest + (known > Limits[lowest] ? 1 : 0);
    }

    /// <summary>True if rows can lie on both sides of a split after this bin.</summary>
    public static bool Splits(int bin) => bin < Count - 1;

    private static byte[] FindLowestBins()
    {
        var bins = new byte[1 << (32 - IgnoredBits)];
        for (var range = 0; range < bins.Length; range++)
        {
            // The lowest value of a negative range has all ignored bits set. For −∞ that is NaN, which sorts below all limits.
            var first = BitConverter.Int32BitsToSingle(range << IgnoredBits);
            var lowest = float.IsNegative(first) ? BitConverter.Int32BitsToSingle(((range + 1) << IgnoredBits) - 1) : first;
            var found = Limits.BinarySearch(lowest);
            bins[range] = (byte)Math.Min(found < 0 ? ~found : found, Limits.Length - 1);
        }

        return bins;
    }
}
