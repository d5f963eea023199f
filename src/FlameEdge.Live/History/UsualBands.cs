using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Finds the operating mode that a device was in at each window, and with it the ranges that were usual then.</summary>
internal static class UsualBands
{
    // A window up to this many half ranges from the middle of a mode belongs to that mode.
    // Any other window shows a fault, and gets the mode that it resembles most, as in the text of its alarm.
    private const double Near = 2;

    /// <summary>The usual ranges of each row, or null for a row that no mode can score. Rows of one mode share an object.</summary>
    /// <param name="modes">The device's modes.</param>
    public static ValueRanges?[] Of(OperatingMode[] modes, IReadOnlyList<HistoryRow> rows)
    {
        var ranges = Array.ConvertAll(modes, static mode => new ValueRanges(mode.Lows, mode.Highs));
        return [.. rows.Select(row => ModeOf(modes, row.Values) is { } mode ? ranges[mode] : null)];
    }

    private static int? ModeOf(OperatingMode[] modes, float[] window)
    {
        (int Mode, double Score)? nearest = null;
        (int Mode, double Misfit)? likest = null;
        for (var mode = 0; mode < modes.Length; mode++)
        {
            if (modes[mode].Score(window) is { } score)
            {
                var misfit = modes[mode].Misfit(window);
                nearest = score >= nearest?.Score ? nearest : (mode, score);
                likest = misfit >= likest?.Misfit ? likest : (mode, misfit);
            }
        }

        return nearest?.Score <= Near ? nearest?.Mode : likest?.Mode;
    }
}
