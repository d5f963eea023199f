using FlameEdge.Parameters;
using FlameEdge.Telemetry.Modes;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Finds the windows in which a machine goes from one mode to another. They would join two modes into a wide one.</summary>
internal static class ModeChanges
{
    // A number belongs to a level if this share of all numbers lies within this share of their range around it.
    private const double Near = 0.05;

    // A value shows modes if this share of its numbers is at levels, and if two neighbouring levels are this share of its range apart.
    private const double AtLevels = 0.75;
    private const double Apart = 0.3;

    // Between levels that are fewer spreads apart, a few windows do no harm.
    private const double Spreads = 12;

    /// <summary>The indices of the windows in which no value lies between two of its levels.</summary>
    public static int[] Steady(IReadOnlyList<float[]> windows)
    {
        var gaps = ModeFinder.Columns(windows, windows[0].Length).SelectMany(GapsOf).ToList();
        return
        [
            .. Enumerable
                .Range(0, windows.Count)
                .Where(row => !gaps.Exists(gap => windows[row][gap.Value] > gap.Low && windows[row][gap.Value] < gap.High)),
        ];
    }

    private static IEnumerable<(int Value, float Low, float High)> GapsOf(float[] sorted, int value)
    {
        var least = Math.Max(DeviceMode.FewestWindows, (int)(Near * sorted.Length));
        if (sorted.Length < 2 * least)
        {
            return [];
        }

        var range = sorted[^least] - sorted[least - 1];
        List<float> levels = [];
        var from = 0;
        var to = 0;
        foreach (var number in sorted)
        {
            while (sorted[from] < number - (Near * range))
            {
                from++;
            }

            while (to < sorted.Length && sorted[to] <= number + (Near * range))
            {
                to++;
            }

            if (to - from >= least)
            {
                levels.Add(number);
            }
        }

        return levels.Count < AtLevels * sorted.Length
            ? []
            : levels
                .Zip(levels.Skip(1), (low, high) => (value, low, high))
                .Where(gap =>
                    gap.high - gap.low > Apart * range && gap.high - gap.low > Spreads * (SpreadAt(gap.low) + SpreadAt(gap.high))
                );

        double SpreadAt(float edge) =>
            Quantiles.Around([.. levels.Where(number => Math.Abs(number - edge) <= Apart * range)], 0.8).Distance;
    }
}
