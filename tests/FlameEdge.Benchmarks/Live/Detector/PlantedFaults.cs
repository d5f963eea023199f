using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>Puts a made fault into one temperature of each turbine every 30 days. The real faults then count for nothing.</summary>
/// <param name="Days">How long each lasts.</param>
/// <param name="Change">The new value: of the old one, the share of the time that has passed, and the mean of the first window.</param>
internal sealed record PlantedFaults(int Days, Func<double, double, double, double> Change)
{
    private const int FirstDay = 40,
        DaysBetweenDevices = 7,
        DaysBetweenFaults = 30;

    // With fewer windows the turbine hardly ran, and no fault is made.
    private const int FewestWindows = 24;

    // The field of each fault in turn, drawn once from the temperatures. The goals were set with this draw.
    private static readonly int[] s_drawn =
    [
        12,
        12,
        16,
        19,
        5,
        7,
        17,
        19,
        8,
        9,
        18,
        11,
        9,
        17,
        8,
        11,
        14,
        13,
        6,
        5,
        17,
        16,
        17,
        13,
        17,
        9,
        11,
        16,
        6,
        9,
        6,
        11,
        19,
        7,
        10,
        11,
        18,
        8,
        12,
        8,
        5,
        16,
        5,
        9,
        12,
        12,
        6,
        19,
    ];

    /// <summary>5 degrees more for 5 days.</summary>
    public static PlantedFaults Step { get; } = new(5, static (value, _, _) => value + 5);

    /// <summary>Up to 10 degrees more in 10 days.</summary>
    public static PlantedFaults Drift { get; } = new(10, static (value, share, _) => value + (10 * share));

    /// <summary>The same number for 3 days.</summary>
    public static PlantedFaults Stuck { get; } = new(3, static (_, _, first) => first);

    /// <summary>The fleet with these faults. Its windows must not overlap.</summary>
    /// <param name="fleet">The turbines.</param>
    /// <param name="only">The one field that the turbines keep, and that gets all faults; null for all fields.</param>
    public RecordedFleet In(RecordedFleet fleet, string? only = null)
    {
        var kept = fleet.Fields.Index().Where(field => only is null || field.Item == only).ToArray();
        RecordedRow[] rows = [.. fleet.Rows.Select(row => row with { Values = Array.ConvertAll(kept, field => row.Values[field.Index]) })];
        var faults = new List<KnownFault>();
        var draw = 0;
        foreach (var (place, device) in fleet.Devices.Index())
        {
            var windows = rows.Where(row => row.Device == place)
                .Chunk(fleet.Settings.Samples)
                .Where(window => window.Length == fleet.Settings.Samples)
                .ToList();
            var begin = windows[0][0].Time.AddDays(FirstDay + (DaysBetweenDevices * place));
            for (; begin.AddDays(Days) < windows[^1][^1].Time; begin = begin.AddDays(DaysBetweenFaults))
            {
                var field = only is null ? s_drawn[draw++] : 0;
                var inside = windows.FindAll(window => window[^1].Time >= begin && window[^1].Time < begin.AddDays(Days));
                if (inside.Count >= FewestWindows)
                {
                    Plant(inside, field, begin);

                    // The scores add the time until the end of a window. These faults end with one.
                    faults.Add(new(device, inside[0][^1].Time, inside[^1][^1].Time - (fleet.Pace * (fleet.Settings.Step - 1))));
                }
            }
        }

        return fleet with
        {
            Fields = [.. kept.Select(static field => field.Item)],
            Rows = rows,
            Faults = faults,
            Excused = fleet.Faults,
        };
    }

    private void Plant(List<RecordedRow[]> windows, int field, DateTimeOffset begin)
    {
        var first = windows[0].Average(row => row.Values[field]);
        foreach (var window in windows)
        {
            foreach (var row in window)
            {
                row.Values[field] = Change(row.Values[field], (window[^1].Time - begin).TotalDays / Days, first);
            }
        }
    }
}
