using System.Text.Json.Serialization;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting;

/// <summary>One way in which a machine runs, such as idle or load: the range in which each value of a window usually lies.</summary>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record OperatingMode
{
    private const double MuchSmaller = 0.2;

    /// <summary>The lower end of the usual range of each value; NaN for one that was always missing.</summary>
    public float[] Lows { get; init; } = [];

    /// <summary>The upper end of the usual range of each value.</summary>
    public float[] Highs { get; init; } = [];

    /// <summary>The <see cref="SensorStep"/> of the first values; null if none has one.</summary>
    public float[]? Steps { get; init; }

    /// <summary>The number of windows that the mode was made from.</summary>
    public int Windows { get; init; }

    /// <summary>True if a person marked the mode as usual, so that it is kept.</summary>
    public bool IsKept { get; init; }

    /// <summary>The id under which that answer is remembered as a false alarm; null for none.</summary>
    public string? FalseAlarm { get; init; }

    /// <summary>Orders the modes by when a window was last nearest to them; the highest is the latest.</summary>
    [JsonIgnore]
    public long LastSeen { get; set; }

    /// <summary>Creates the mode of a set of windows.</summary>
    /// <param name="columns">A sorted column of numbers for each value, without missing numbers.</param>
    /// <param name="windows">The number of windows.</param>
    /// <param name="usualPart">
    /// The share of the windows within each range. Standard deviations would not work: rare high numbers dominate them, and some values
    /// have many more of those.
    /// </param>
    /// <param name="isKept">True if a person marked the mode as usual.</param>
    public static OperatingMode Of(float[][] columns, int windows, double usualPart, bool isKept)
    {
        var ranges = Array.ConvertAll(columns, column => RangeOf(column, (1 - usualPart) / 2));
        var steps = Array.ConvertAll(columns, static column => (float)SensorStep.Of(column));
        return new()
        {
            Lows = Array.ConvertAll(ranges, static range => range.Low),
            Highs = Array.ConvertAll(ranges, static range => range.High),
            Steps = steps.Any(static step => step > 0) ? steps : null,
            Windows = windows,
            IsKept = isKept,
        };
    }

    /// <summary>
    /// Widens the ranges to at least those of another mode, because a few consecutive windows vary less than those of a week.
    /// A value that is much smaller here, as after a change of its unit, gets the same width relative to its size.
    /// </summary>
    public OperatingMode AtLeastAsWideAs(OperatingMode other)
    {
        var wide = this with { Lows = [.. Lows], Highs = [.. Highs] };
        for (var value = 0; value < Lows.Length; value++)
        {
            var scale = SizeOf(value) / other.SizeOf(value) is < MuchSmaller and var part ? part : 1;
            var missing = ((scale * ((double)other.Highs[value] - other.Lows[value])) - ((double)Highs[value] - Lows[value])) / 2;
            if (float.IsNaN(Lows[value]))
            {
                // Without a range, any number of a sensor that returns would fit this mode.
                wide.Lows[value] = other.Lows[value];
                wide.Highs[value] = other.Highs[value];
            }
            else if (missing > 0)
            {
                wide.Lows[value] = (float)Math.Max(Lows[value] - missing, float.MinValue);
                wide.Highs[value] = (float)Math.Min(Highs[value] + missing, float.MaxValue);
            }
        }

        return wide;
    }

    /// <summary>Adapts the mode to windows that keep only its first values. The other values are not known yet.</summary>
    public OperatingMode With(int kept, int valueCount)
    {
        float[] missing = [.. Enumerable.Repeat(float.NaN, valueCount - kept)];
        return this with
        {
            Lows = [.. Lows[..kept], .. missing],
            Highs = [.. Highs[..kept], .. missing],
            Steps = Steps?.Take(kept).ToArray(),
        };
    }

    /// <summary>The largest distance of any value from the middle of its range, in half ranges. 1 is at the end of the range.</summary>
    /// <returns>Null if the window shares no value with the mode.</returns>
    public double? Score(ReadOnlySpan<float> window)
    {
        var score = -1.0;
        var lows = Lows.AsSpan(0, Math.Min(window.Length, Lows.Length));
        var highs = Highs.AsSpan(0, lows.Length);
        for (var value = 0; value < lows.Length; value++)
        {
            double low = lows[value],
                high = highs[value];
            var distance = Math.Abs((2 * window[value]) - low - high) / (high - low);
            if (distance > score)
            {
                score = value < Steps?.Length ? Math.Max(score, SensorStep.Forgive(distance, (high - low) / 2, Steps[value])) : distance;
            }
        }

        return score < 0 ? null : Math.Min(score, LimitRule.MaxScore);
    }

    /// <summary>How little a window resembles the mode. Each value counts at most 1, so one faulty value cannot decide.</summary>
    public double Misfit(ReadOnlySpan<float> window) => SumOutside(window, static distance => 1 - (1 / distance));

    /// <summary>The sum of the logarithms of a window's distances. A fault far from all modes adds about the same to each.</summary>
    public double Remoteness(ReadOnlySpan<float> window) => SumOutside(window, static far => Math.Log(Math.Min(far, LimitRule.MaxScore)));

    /// <summary>True if the ranges of two modes do not overlap in some value that the window has.</summary>
    public bool IsApartFrom(OperatingMode other, float[] window) =>
        Enumerable
            .Range(0, Math.Min(window.Length, Lows.Length))
            .Any(value => !float.IsNaN(window[value]) && (Lows[value] > other.Highs[value] || Highs[value] < other.Lows[value]));

    private double SumOutside(ReadOnlySpan<float> window, Func<double, double> weigh)
    {
        var sum = 0.0;
        for (var value = 0; value < Math.Min(window.Length, Lows.Length); value++)
        {
            var distance = Math.Abs((2.0 * window[value]) - Lows[value] - Highs[value]) / ((double)Highs[value] - Lows[value]);
            sum += distance > 1 ? weigh(distance) : 0;
        }

        return sum;
    }

    private double SizeOf(int value) => Math.Max(Math.Abs(Lows[value]), Math.Abs(Highs[value]));

    private static (float Low, float High) RangeOf(float[] column, double outside)
    {
        if (column.Length == 0)
        {
            return (float.NaN, float.NaN);
        }

        var low = Quantiles.At<float>(column, outside);
        var high = Quantiles.At<float>(column, 1 - outside);
        var middle = (low + high) / 2;

        // Rare daily events, such as an opening door, lie outside the range. A part of the deviation widens the range, so that their scores
        // do not hide all other values.
        var squares = 0.0;
        foreach (var number in column)
        {
            squares += (number - middle) * (number - middle);
        }

        var deviation = Math.Sqrt(squares / column.Length);
        var half = Math.Max(Math.Max((high - low) / 2, deviation / 4), SensorStep.Near(middle));
        return ((float)Math.Max(middle - half, float.MinValue), (float)Math.Min(middle + half, float.MaxValue));
    }
}
