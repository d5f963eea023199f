using System.Globalization;

namespace FlameEdge.Live.Devices;

/// <summary>Formats numbers for alarms with few digits, but enough to keep different numbers distinct.</summary>
internal static class NumberWords
{
    // Nine digits distinguish any two floats.
    private const int MaxDigits = 9;
    private const double Smallest = 1e-3;
    private const double Largest = 1e9;

    /// <summary>The fewest digits from <paramref name="least"/> on with which different numbers stay different.</summary>
    public static int DigitsFor(int least, params IReadOnlyList<double?> numbers)
    {
        var different = numbers.OfType<double>().Where(double.IsFinite).Distinct().ToList();
        var digits = least;
        while (digits < MaxDigits && different.DistinctBy(number => Round(number, digits)).Count() < different.Count)
        {
            digits++;
        }

        return digits;
    }

    /// <summary>Rounds to significant digits. Returns null for NaN and infinity, which JSON cannot represent.</summary>
    public static double? Round(double? value, int digits) =>
        value is { } number && double.IsFinite(number) ? double.Parse(Of(number, digits), CultureInfo.InvariantCulture) : null;

    /// <summary>Formats with significant digits. From 0.001 to 1e9, the text has no exponent and all digits before the point.</summary>
    public static string Of(double number, int digits)
    {
        var size = Math.Abs(number);
        if (size == 0)
        {
            return "0";
        }

        if (size is < Smallest or > Largest)
        {
            return number.ToString($"0.{new string('#', digits - 1)}e0", CultureInfo.InvariantCulture);
        }

        var decimals = Math.Max(0, digits - 1 - (int)Math.Floor(Math.Log10(size)));
        return number.ToString($"0.{new string('#', decimals)}", CultureInfo.InvariantCulture);
    }
}
