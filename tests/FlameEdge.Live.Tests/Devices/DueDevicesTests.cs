using System.Text;
using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A turn takes only the devices that are due, and nobody can tell from the results.</summary>
public sealed class DueDevicesTests
{
    private const int Devices = 5;

    [Fact]
    public void A_device_sleeps_until_its_next_window_or_its_limit_of_silence()
    {
        var time = new TestClock();
        var monitor = new DatasetMonitor(Rules("1h") with { IsReplayed = true }, time);
        Array.ForEach(["a", "b"], device => Send(monitor, device, [4, 60]));
        monitor.Turns.TakeDue();
        monitor.Turns.TakeDue();

        Assert.Empty(TickedAfter(TimeSpan.FromMinutes(1)));
        Send(monitor, "b", [4, 60]);
        Assert.Equal(["b"], TickedAfter(TimeSpan.Zero));
        TickedAfter(TimeSpan.FromMinutes(58));
        Assert.Equal(["a"], TickedAfter(TimeSpan.FromSeconds(61)));
        Assert.Equal("silent", Assert.Single(monitor.Outlook.Glance("a")!.Value.Causes).Kind);

        IEnumerable<string> TickedAfter(TimeSpan passed)
        {
            time.Advance(passed);
            monitor.Turns.TakeDue();
            return monitor.Outlook.Ticked.Select(static device => device.Name);
        }
    }

    [Fact]
    public void A_backlog_sees_the_alarm_of_a_device_that_has_fallen_asleep_since_its_reading()
    {
        var time = new TestClock();
        var monitor = new DatasetMonitor(Rules("1h"), time);
        Send(monitor, "a", [4, 60]);
        monitor.Turns.TakeBacklog();
        Assert.False(monitor.Outlook.TakeSawAlarm());
        time.Advance(TimeSpan.FromHours(2));
        monitor.Turns.TakeBacklog();
        Assert.True(monitor.Outlook.TakeSawAlarm());

        // If the program writes slowly, the agent's loop takes several turns before the next reading.
        Send(monitor, "a", [4, 60]);
        for (var turn = 0; turn < 5; turn++)
        {
            monitor.Turns.TakeBacklog();
        }

        Assert.Empty(monitor.Outlook.Ticked);
        Assert.True(monitor.Outlook.TakeSawAlarm());
        Assert.False(monitor.Outlook.TakeSawAlarm());
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public void Each_turn_publishes_and_stores_the_same_as_one_that_takes_all_devices(int seed, bool isMetered)
    {
        var ofAll = Play(seed, isMetered, wakesAll: true);
        var ofDue = Play(seed, isMetered, wakesAll: false);

        Assert.Equal(ofAll.Lines, ofDue.Lines);
        Assert.InRange(ofDue.Ticks, 1, 2 * ofAll.Ticks / 3);
        Assert.All(["silent", "limit", "unusual", "test"], kind =>
            Assert.Contains(ofDue.Lines, line => line.Contains($"\"kind\":\"{kind}\"", StringComparison.Ordinal))
        );
    }

    private static MonitorRules Rules(string silentAfter) =>
        MonitorRules.Of(
            new()
            {
                Dataset = "rooms",
                SilentAfter = silentAfter,
                Limits = [new() { Field = "damp", Above = 90 }],
            },
            PlayedRoom.Dataset
        );

    private static void Send(DatasetMonitor monitor, string device, float[] window)
    {
        var hasDamp = !float.IsNaN(window[1]);
        monitor.NoteMessage(device, hasDamp ? new(Valued: 3, Missing: 0) : new(Valued: 1, Missing: 2));
        monitor.NoteSamples(device, 1, [window[1]]);
        monitor.Take(device, window);
    }

    // Two days with a turn each 20 s, and a window each 5 minutes. On the second day, each device changes its condition now and then.
    private static (List<string> Lines, int Ticks) Play(int seed, bool isMetered, bool wakesAll)
    {
        const int StepsOfDay = 4320;
        string[] commands = ["test", "acknowledge", "pause 10m"];
        var time = new TestClock();
        var monitor = new DatasetMonitor(Rules("12m") with { IsMetered = isMetered }, time);
        var draw = new Random(seed);
        var conditions = new int[Devices];
        var history = new List<(string Level, HistoryRow Row)>();
        var lines = new List<string>();
        var ticks = 0;
        for (var step = 0; step < 2 * StepsOfDay; step++)
        {
            time.Advance(TimeSpan.FromSeconds(20));
            for (var device = 0; device < Devices; device++)
            {
                var mayChange = step > 1.2 * StepsOfDay && draw.Next(200) == 0;
                conditions[device] = mayChange ? draw.Next(8) : conditions[device];
                if (mayChange && draw.Next(3) == 0)
                {
                    monitor.Requests.Command($"r{device}", commands[draw.Next(commands.Length)]);
                }

                if ((step + (3 * device)) % 15 == 0 && WindowOf(conditions[device], draw) is { } window)
                {
                    Send(monitor, $"r{device}", window);
                }

                // A question about a device wakes it.
                _ = wakesAll && monitor.Knows($"r{device}");
            }

            var output = monitor.Turns.TakeDue();
            ticks += monitor.Outlook.Ticked.Length;
            history.AddRange(output.Rows);
            lines.AddRange(LinesOf(output).Select(line => $"{step}: {line}").Order(StringComparer.Ordinal));
            if (monitor.Lessons.Due() is { } level)
            {
                monitor.Lessons.Learn(level, [.. from one in history where one.Level == level && !one.Row.IsUnusual select one.Row]);
            }
        }

        return (lines, ticks);
    }

    private static float[]? WindowOf(int condition, Random draw) =>
        condition switch
        {
            1 => null,
            2 => [4 + draw.NextSingle(), float.NaN],
            3 => [4 + draw.NextSingle(), 95],
            4 => [30 + draw.NextSingle(), 60 + draw.NextSingle()],
            _ => [4 + draw.NextSingle(), 60 + draw.NextSingle()],
        };

    private static IEnumerable<string> LinesOf(LiveOutput output) =>
        [
            .. output.Posts.Select(static post => $"{post.Level} {post.Kind} {Encoding.UTF8.GetString(post.Payload ?? [])}"),
            .. output.Memories.Select(static one => $"{one.Level} is stored"),
            .. output.Rows.Select(static one => $"{one.Level} has the row of {one.Row.Time:O}"),
            .. output.Journal.Select(static entry => $"{entry.Device} {entry.Text}"),
        ];
}
