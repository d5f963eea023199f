using System.Globalization;
using FlameEdge.LiteDb;
using FlameEdge.Live.History;
using FlameEdge.Live.Playing;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.Writes;

/// <summary>What a monitor writes to a real disk while its history grows, and when it is full.</summary>
[Trait("group", "all")]
public sealed class DailyWriteTests(ITestOutputHelper output)
{
    /// <summary><c>./test long service-figures</c> starts it, and names a folder in which the state stays.</summary>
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

    /// <summary>It counts the writes of the whole process, so no other test may run beside it.</summary>
    [Fact(Explicit = true)]
    [Trait("live", "hourly-writes")]
    public async Task The_hourly_figures_of_a_hundred_devices_add_at_most_20_MB_to_a_day()
    {
        using var folder = new TemporaryFolder();
        await using var state = LiteDbStateStore.Open(folder.Path, NullLogger.Instance);
        string[] values = ["amps mean", "amps std", "bar mean", "bar std", "heat mean", "heat std"];
        string[] pumps = [.. Enumerable.Range(1, 100).Select(static number => $"pump-{number}")];
        var windows = new PlayedHistory(values.Length);
        var hours = new HourHistory(state, "pump", values, windows);
        var now = new DateTimeOffset(2026, 3, 2, 0, 30, 0, TimeSpan.Zero);
        var megabytes = new List<double>();
        for (var day = 1; day <= 30; day++)
        {
            for (var hour = 0; hour < 24; hour++)
            {
                var row = new HistoryRow(now, [hour, 1, 2, 3, 4, 5], IsUnusual: false);
                await windows.AddAsync([.. pumps.Select(pump => (pump, row))], CancellationToken.None);
                now = now.AddHours(1);
            }

            var before = WrittenBytes();
            for (var turn = 0; turn < pumps.Length; turn++)
            {
                await hours.TurnAsync(now, pumps.Length, () => pumps, static _ => [], CancellationToken.None);
            }

            megabytes.Add((WrittenBytes() - before) / 1e6);
        }

        var size = Directory.GetFiles(folder.Path, "state*.db").Sum(static file => new FileInfo(file).Length) / 1e6;
        output.WriteLine($"{megabytes.Average():F1} MB written in a day, at most {megabytes.Max():F1}; 30 days take {size:F1} MB");
        Assert.Equal(30 * pumps.Length, (await state.ListAsync(HourHistory.Collection, CancellationToken.None)).Count);
        Assert.All(megabytes, static written => Assert.InRange(written, 0.01, 20));
    }

    private static long WrittenBytes()
    {
        var line = File.ReadLines("/proc/self/io").First(static line => line.StartsWith("write_bytes", StringComparison.Ordinal));
        return long.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture);
    }
}
