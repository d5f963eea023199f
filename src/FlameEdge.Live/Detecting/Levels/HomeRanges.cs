using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting.Points;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>The usual range of each value over all its modes and the last months. Gross changes are measured from it.</summary>
/// <remarks>It follows what raises no alarm, such as a season. It does not follow an accepted level, so small steps add up.</remarks>
/// <param name="Lows">The lower end of each value's lowest mode; NaN while it has none.</param>
/// <param name="Highs">The upper end of its highest mode.</param>
/// <param name="Widths">The width of its widest mode.</param>
/// <param name="Middles">The middle of its modes at the last fit.</param>
/// <param name="Moved">The places of the values that were accepted at another level, and have not come back.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record HomeRanges(float[] Lows, float[] Highs, float[] Widths, float[] Middles, HashSet<int> Moved)
{
    // A width is at least this part of its value, and of the distance between its modes.
    private const double LeastOfValue = 0.01;
    private const double LeastOfModes = 0.05;

    // An answer about a swing, such as an open door, makes a wide mode. It counts as at most this part of its value wide.
    private const double MostAnsweredWidth = 0.2;

    // The width of a mode with fewer than this part of the windows does not count.
    private const double RareMode = 0.1;

    // A range shrinks by this part with each fit, by half in four months. So the work after a plant's holiday is not gross.
    private const double Shrinking = 0.002;

    // The range of a value that has moved follows by at most this many widths with each fit, half a width in a week.
    // That is enough for a season, and leaves out the steps.
    private const double MostFollowed = 0.024;

    // A range of up to this many widths has only one level.
    private const double WidthsOfOneLevel = 3;

    /// <summary>Ranges without values.</summary>
    public static HomeRanges None => new([], [], [], [], []);

    /// <summary>What the first values mean. Twice the vibration is gross, however wide its range is.</summary>
    [JsonIgnore]
    public ValueKind[] Kinds { get; init; } = [];

    /// <summary>A copy with the values of these places; -1 is a new value.</summary>
    public HomeRanges Pick(int[] places) =>
        new(
            Pick(Lows, places),
            Pick(Highs, places),
            Pick(Widths, places),
            Pick(Middles, places),
            [.. Enumerable.Range(0, places.Length).Where(value => Moved.Contains(places[value]))]
        );

    /// <summary>A copy with so many values, of which the first ones stay.</summary>
    public HomeRanges With(int kept, int count) =>
        Pick([.. Enumerable.Range(0, count).Select(value => value < kept ? value : -1)]) with
        {
            Kinds = Kinds,
        };

    /// <summary>Follows the modes of a fit. A value that has moved is followed slowly, until it is back.</summary>
    /// <param name="isAnswered">True for a value of which people have called a gross level usual.</param>
    /// <param name="isYoung">True in a device's first week. After it, only an answer raises the range of a vibration.</param>
    public void Follow(IEnumerable<OperatingMode> modes, ReadOnlySpan<float> window, Func<int, bool> isAnswered, bool isYoung)
    {
        var learned = modes.Where(static mode => !mode.IsKept).ToList();
        for (var value = 0; value < Lows.Length; value++)
        {
            var (low, high) = (Lows[value], Highs[value]);
            Follow(learned, value, value < window.Length ? window[value] : float.NaN, isAnswered(value));

            // A bearing may wear so slowly that no check notices it.
            if (Highs[value] > high && value < Kinds.Length && Kinds[value].IsVibration && !isYoung && !isAnswered(value))
            {
                (Lows[value], Highs[value]) = (low, high);
            }
        }
    }

    /// <summary>How many widths a number lies outside its range, and outside the modes that people have called usual.</summary>
    /// <returns>NaN if that is not known.</returns>
    public double WidthsOutside(int value, double number, ReadOnlySpan<OperatingMode> modes)
    {
        var above = (number - Highs[value]) / WidthAbove(value, Highs[value], Widths[value]);
        var below = (Lows[value] - number) / Widths[value];
        foreach (var mode in modes)
        {
            if (mode.IsKept && (mode.Lows[value], mode.Highs[value]) is (not float.NaN and var low, var high))
            {
                var width = Math.Max(Widths[value], Math.Min((double)high - low, MostAnsweredWidth * Math.Abs(((double)low + high) / 2)));
                above = Math.Min(above, (number - high) / WidthAbove(value, high, width));
                below = Math.Min(below, (low - number) / width);
            }
        }

        return Math.Max(above, below);
    }

    private double WidthAbove(int value, double high, double width)
    {
        if (value >= Kinds.Length || Kinds[value] is not { IsVibration: true } kind)
        {
            return width;
        }

        // A value that varies by more than its size must leave its range by a whole width.
        var doubled = kind.ValueOf(kind.Times(kind.LevelOf(high - (width / 2)), RiseRule.Factor));
        return Math.Min(width, Math.Max(doubled - high, width) / GrossValue.GrossWidths);
    }

    private static float[] Pick(float[] row, int[] places) =>
        Array.ConvertAll(places, place => place >= 0 && place < row.Length ? row[place] : float.NaN);

    private static float Raised(float known, double now) =>
        (float)Math.Clamp(known > now ? known - (Shrinking * (known - now)) : now, float.MinValue, float.MaxValue);

    // A machine with several levels is at one of them each night, so there the modes must be back too.
    private bool IsBack(int value, float low, float high, float number) =>
        Math.Abs((2.0 * number) - Lows[value] - Highs[value]) <= Math.Max((double)Highs[value] - Lows[value], Widths[value])
        && (Highs[value] - Lows[value] <= WidthsOfOneLevel * Widths[value] || (low >= Lows[value] && high <= Highs[value]));

    private void Follow(List<OperatingMode> modes, int value, float number, bool isAnswered)
    {
        var known = modes.FindAll(mode => !float.IsNaN(mode.Lows[value]));
        if (known.Count == 0)
        {
            return;
        }

        var low = known.Min(mode => mode.Lows[value]);
        var high = known.Max(mode => mode.Highs[value]);
        var shift = ((low / 2) + (high / 2)) - Middles[value];
        Middles[value] = (low / 2) + (high / 2);

        // The modes learn an answered gross level, although the answer may have been about a brief stay.
        var hasGross = isAnswered && Math.Max(WidthsOutside(value, low, []), WidthsOutside(value, high, [])) > GrossValue.GrossWidths;
        if (!float.IsNaN(shift) && (hasGross || (Moved.Contains(value) && !IsBack(value, low, high, number))))
        {
            var most = MostFollowed * Widths[value];
            shift = (float)(
                Middles[value] > (Lows[value] / 2) + (Highs[value] / 2) ? Math.Clamp(shift, 0, most) : Math.Clamp(shift, -most, 0)
            );
            Lows[value] += shift;
            Highs[value] += shift;
            return;
        }

        Moved.Remove(value);
        Lows[value] = -Raised(-Lows[value], -low);
        Highs[value] = Raised(Highs[value], high);
        var fewest = RareMode * known.Sum(static mode => mode.Windows);
        var width = known.Where(mode => mode.Windows >= fewest).Max(mode => (double)mode.Highs[value] - mode.Lows[value]);
        var least = Math.Max(LeastOfValue * Math.Max(Math.Abs(low), Math.Abs(high)), LeastOfModes * ((double)high - low));
        var step = SensorStep.OfConstant(Lows[value], Highs[value]);
        Widths[value] = Raised(Widths[value], Math.Max(width, Math.Max(least, step)));
    }
}
