using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.LiteDb;
using FlameEdge.Live.Devices;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Benchmarks.Many;

/// <summary>What a monitor costs with many devices in one dataset. Each message makes a window.</summary>
internal static class ManyDevices
{
    private const int MessagesPerSecond = 200;
    private const int Seconds = 15;
    private const int AgedDevices = 100;
    private const int StepsOfDay = 144;
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(10);

    public static async Task RunAsync(int devices, TextWriter output)
    {
        using var folder = new TemporaryFolder();
        await using var state = LiteDbStateStore.Open(folder["state"], NullLogger.Instance);
        var feed = new TestFeed();
        var board = new TestBoard();
        var dataset = Dataset(fields: 2);
        await using var collector = new TelemetryCollector(feed, state, TimeProvider.System, output.WriteLine);
        await using var monitors = new LiveMonitors(
            collector,
            new()
            {
                Agent = new("line"),
                Board = board,
                State = state,
                DataFolder = folder.Path,
                Open = static (_, _, _, _) => throw new InvalidOperationException("there is no model"),
                IsListening = static () => true,
                Refuse = static (_, _, _) => Task.CompletedTask,
                Tell = output.WriteLine,
                Time = TimeProvider.System,
            }
        );
        await collector.ApplyAsync([dataset], CancellationToken.None);
        await monitors.ApplyAsync([new() { Dataset = dataset.Name }], [dataset], isMetered: false, CancellationToken.None);
        var used = TimeSpan.Zero;
        await TaskGroup.RunAsync(CancellationToken.None, monitors.RunAsync, async token =>
        {
            await SendAsync(feed, devices, Math.Max(devices, MessagesPerSecond * Seconds), token);
            var before = Environment.CpuUsage.TotalTime;
            await SendAsync(feed, devices, MessagesPerSecond * Seconds, token);
            used = Environment.CpuUsage.TotalTime - before;
        });
        var watched = board.Retained.Keys.Count(static topic => topic is { Kind: LiveKind.State, Level: not LiveTopic.All });
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{watched} of {devices} devices watched; {used.TotalMilliseconds / MessagesPerSecond / Seconds:0.00} CPU ms a message"
            )
        );
        output.WriteLine($"a device after a week: {AgedBytes(2) >> 10} kB with 2 features, {AgedBytes(20) >> 10} kB with 20");
    }

    private static TelemetrySettings Dataset(int fields) =>
        new()
        {
            Name = "rooms",
            Filter = "rooms/+",
            DeviceLevel = 1,
            Fields = [.. Enumerable.Range(0, fields).Select(static field => $"v{field}")],
            Features = ["mean"],
            Window = new() { Samples = 1 },
        };

    private static async Task SendAsync(TestFeed feed, int devices, int messages, CancellationToken cancellationToken)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / MessagesPerSecond), TimeProvider.System);
        for (var sent = 0; sent < messages && await pace.WaitForNextTickAsync(cancellationToken); sent++)
        {
            feed.Publish($"rooms/r{sent % devices}", $$"""{"v0":{{sent % 7}},"v1":{{sent % 5}}}""");
        }
    }

    private static long AgedBytes(int fields)
    {
        var time = new TestClock();
        var random = new PortableRandom(1);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var monitor = new DatasetMonitor(MonitorRules.Of(new() { Dataset = "rooms" }, Dataset(fields)), time);
        List<HistoryRow> history = [];
        for (var passed = TimeSpan.Zero; passed < TimeSpan.FromDays(7); passed += s_step)
        {
            time.Advance(s_step);
            history.Add(new(time.GetUtcNow(), [.. Enumerable.Range(0, fields).Select(_ => (float)random.Normal())], false));
            for (var device = 0; device < AgedDevices; device++)
            {
                monitor.NoteMessage($"r{device}", FieldSigns.All);
                monitor.Take($"r{device}", [.. history[^1].Values]);
            }

            monitor.Turns.TakeDue();
            while (history.Count % StepsOfDay == 0 && monitor.Lessons.Due() is { } level)
            {
                monitor.Lessons.Learn(level, history);
            }
        }

        var bytes = GC.GetTotalMemory(forceFullCollection: true) - before;
        GC.KeepAlive(monitor);
        return bytes / AgedDevices;
    }
}
