namespace FlameEdge.Data;

/// <summary>The numbers that sensors and loggers write when a read fails.</summary>
internal static class LoggerCodes
{
    // A float has 24 bits.
    private const double Tolerance = 1e-7;

    // The ends of 16 and 32 bits, with and without a sign, and the mark of many loggers.
    private static readonly double[] s_ends =
    [
        32767,
        -32767,
        -32768,
        65535,
        int.MaxValue,
        -int.MaxValue,
        int.MinValue,
        uint.MaxValue,
        -9999,
    ];
    private static readonly double[] s_scales = [1, 10, 100, 1000];

    /// <summary>True for a full-scale number, a row of nines, and the −127 of a missing 1-Wire thermometer.</summary>
    public static bool Has(double number) =>
        number is -99 or -127 || Math.Abs(number) is 999 or 999.9 or 9999 or 9999.9 or 99_999 or 999_999 || IsFullScale(number);

    /// <summary>True for the end of a range of whole numbers, also with up to three decimals, such as 65535 or 3276.7.</summary>
    public static bool IsFullScale(double number)
    {
        foreach (var scale in s_scales)
        {
            foreach (var end in s_ends)
            {
                if (Math.Abs((number * scale) - end) <= Tolerance * Math.Abs(end))
                {
                    return true;
                }
            }
        }

        return false;
    }
}
