using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Models;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>Makes recordings with a row each hour, in which a fault grows for four weeks.</summary>
internal static class SlowFaults
{
    private const double Days = 28;
    private const double Degrees = 15;

    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private static readonly FleetSettings s_settings = new() { SlackHours = 72 };
    private static readonly string[] s_temperatures = ["gearBearing", "generatorBearing2", "hydraulicOil", "transformer1", "winding2"];
    private static readonly int[] s_percents = [20, 50, 100];

    /// <summary>Every 80 days one temperature of each turbine rises by 15 degrees. The real faults then count for nothing.</summary>
    public static RecordedFleet InTurbines(RecordedFleet turbines)
    {
        RecordedRow[] rows =
        [
            .. turbines
                .Rows.GroupBy(static row => (row.Time.UtcTicks / s_hour.Ticks, row.Device))
                .OrderBy(static hour => hour.Key)
                .Select(MeanOf),
        ];
        var faults = new List<KnownFault>();
        foreach (var (place, device) in turbines.Devices.Index())
        {
            var own = Array.FindAll(rows, row => row.Device == place);
            for (var day = 45 + (9 * place); day < 330; day += 80)
            {
                var begin = own[0].Time.AddDays(day);
                var fault = new KnownFault(device, begin, begin.AddDays(Days), s_temperatures[faults.Count % s_temperatures.Length]);
                var field = turbines.Fields.ToList().IndexOf(fault.What);
                foreach (var row in own.Where(row => row.Time > fault.From && row.Time <= fault.To))
                {
                    row.Values[field] += Degrees * (row.Time - begin).TotalDays / Days;
                }

                faults.Add(fault);
            }
        }

        return new(s_settings, turbines.Fields, turbines.Devices, rows, faults, s_hour) { Excused = turbines.Faults };
    }

    /// <summary>Six pumps work for twelve weeks. From the seventh, their vibration rises by 20, 50 or 100 %, and then stays there.</summary>
    public static RecordedFleet WornPumps()
    {
        var start = new DateTimeOffset(2025, 1, 6, 0, 0, 0, TimeSpan.Zero);
        var random = new PortableRandom(1);
        var pumps = s_percents
            .SelectMany(static percent => new[] { (Percent: percent, HasShifts: false), (Percent: percent, HasShifts: true) })
            .ToList();
        var rows = new List<RecordedRow>();
        for (var time = start; time < start.AddDays(3 * Days); time += s_hour)
        {
            var wear = Math.Clamp(((time - start).TotalDays / Days) - 1.5, 0, 1);
            var isShift = time is { DayOfWeek: not (DayOfWeek.Saturday or DayOfWeek.Sunday), Hour: >= 6 and < 22 };
            foreach (var (place, pump) in pumps.Index())
            {
                rows.Add(new(time, place, PumpValues(isShift || !pump.HasShifts ? 1 : 0, wear * pump.Percent / 100, random)));
            }
        }

        string[] names = [.. pumps.Select(static pump => $"{(pump.HasShifts ? "shifts" : "steady")}-{pump.Percent}")];
        KnownFault[] faults = [.. names.Select(name => new KnownFault(name, start.AddDays(1.5 * Days), rows[^1].Time, "vib"))];
        return new(s_settings, ["amps", "oil", "vib"], names, rows, faults, s_hour);
    }

    private static double[] PumpValues(double work, double wear, PortableRandom random)
    {
        var load = work * (1 + (0.08 * random.Normal()));
        var vibration = 0.2 + (2 * work * (1 + wear) * (1 + (0.05 * random.Normal())));
        return [(12 * load) + (0.1 * random.Normal()), 25 + (35 * load) + random.Normal(), vibration];
    }

    private static RecordedRow MeanOf(IGrouping<(long Hour, int Device), RecordedRow> rows) =>
        new(
            new(rows.Key.Hour * s_hour.Ticks, TimeSpan.Zero),
            rows.Key.Device,
            [.. rows.First().Values.Select((_, field) => rows.Average(row => row.Values[field]))]
        );
}
