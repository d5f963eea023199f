using System.Globalization;

namespace FlameEdge.Agent.Serving;

/// <summary>
/// Reads memory, processor and temperature figures from <c>/proc</c> and <c>/sys</c>. Not thread-safe; it has a single caller.
/// </summary>
internal sealed class LinuxVitals(TimeProvider time) : IDeviceVitals
{
    private long _asked = time.GetTimestamp();
    private TimeSpan _used = Environment.CpuUsage.TotalTime;

    public DeviceVitals Measure() => new(Resident(), Processor(), Temperature());

    private static long? Resident() =>
        Hardware.ReadFile("/proc/self/statm")?.Split(' ') is [_, var pages, ..]
        && long.TryParse(pages, CultureInfo.InvariantCulture, out var count)
            ? count * Environment.SystemPageSize
            : null;

    private double? Processor()
    {
        var now = time.GetTimestamp();
        var total = Environment.CpuUsage.TotalTime;
        var passed = time.GetElapsedTime(_asked, now);
        var share = passed > TimeSpan.Zero ? Math.Clamp((total - _used) / passed / Environment.ProcessorCount, 0, 1) : (double?)null;
        _asked = now;
        _used = total;
        return share;
    }

    // Uses the hottest zone, because that one causes throttling.
    private static double? Temperature()
    {
        double? hottest = null;
        foreach (
            var zone in Directory.Exists("/sys/class/thermal") ? Directory.EnumerateDirectories("/sys/class/thermal", "thermal_zone*") : []
        )
        {
            if (
                long.TryParse(Hardware.ReadFile(Path.Combine(zone, "temp"))?.Trim(), CultureInfo.InvariantCulture, out var thousandths)
                && thousandths is > 0 and < 200_000
            )
            {
                hottest = Math.Max(hottest ?? double.MinValue, thousandths / 1000.0);
            }
        }

        return hottest;
    }
}
