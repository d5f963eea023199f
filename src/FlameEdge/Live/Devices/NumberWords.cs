using System.Globalization;

namespace FlameEdge.Live.Devices;

/// <summary>Numbers as people read them in an alarm: few digits, but enough to tell the numbers apart.</summary>
internal static class NumberWords
{
    // Nine digits tell any two floats apart.
    private const int MostDigits = 9;
    private const double Smallest = 1e-3;
    private const double Largest = 1e9;

    /// <summary>The fewest digits from <paramref name="least"/> on with which different numbers stay different.</summary>
    public static int DigitsFor(int least, params IReadOnlyList<double?> numbers)
    {
        var different = numbers.OfType<double>().Where(double.IsFinite).Distinct().ToList();
        var digits = least;
        while (digits < MostDigits && different.DistinctBy(number => Round(number, digits)).Count() < different.Count)
        {
            digits++;
        }

        return digits;
    }

    /// <summary>The number with so many digits; null for what is no number, which JSON has no word for.</summary>
    public static double? Round(double? value, int digits) =>
        value is { } number && double.IsFinite(number) ? double.Parse(Of(number, digits), CultureInfo.InvariantCulture) : null;

    /// <summary>The same as text. From 0.001 to 1e9 it has no exponent, and all digits before the point.</summary>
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
