using System.Globalization;
using FlameEdge.LiteDb;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.Writes;

/// <summary>What a monitor writes to a real disk while its history grows, and when it is full.</summary>
[Trait("group", "all")]
public sealed class DailyWriteTests(ITestOutputHelper output)
{
    /// <summary><c>./test long service-week</c> starts it, and names a folder in which the state stays.</summary>
    [Fact(Explicit = true)]
    [Trait("live", "writes")]
    public async Task A_hundred_devices_write_at_most_500_MB_on_each_day()
    {
        const int Days = 9;
        using var temporary = new TemporaryFolder();
        var folder = Environment.GetEnvironmentVariable("FLAMEEDGE_WEEK_FOLDER") ?? temporary.Path;
        await using var state = new CountingStore(LiteDbStateStore.Open(folder, NullLogger.Instance));
        var pumps = new PlayedPumps(100, state);
        var untilToday = (TimeProvider.System.GetUtcNow() - pumps.Agent.Time.GetUtcNow()).TotalHours;
        pumps.Agent.Time.Advance(TimeSpan.FromHours(Math.Floor(untilToday)) - TimeSpan.FromDays(Days));
        await pumps.Agent.StartAsync();
        var megabytes = new List<double>();
        for (var day = 1; day <= Days; day++)
        {
            state.Commits.Clear();
            var before = WrittenBytes();
            await pumps.PlayAsync(TimeSpan.FromDays(1));
            megabytes.Add((WrittenBytes() - before) / 1e6);
            var size = new FileInfo(Path.Combine(folder, "state.db")).Length / 1e6;
            output.WriteLine($"day {day}: {megabytes[^1]:F0} MB written in {state.Commits.Count} commits; the database has {size:F0} MB");
        }

        await pumps.Agent.StopAsync();
        Assert.All(megabytes, static written => Assert.InRange(written, 1, 500));
    }

    private static long WrittenBytes()
    {
        var line = File.ReadLines("/proc/self/io").First(static line => line.StartsWith("write_bytes", StringComparison.Ordinal));
        return long.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture);
    }
}
