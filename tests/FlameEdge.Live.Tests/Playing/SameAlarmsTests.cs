using System.Globalization;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>A replay skips most of an agent's turns, and must still raise the same alarms.</summary>
[Trait("group", "all")]
public sealed class SameAlarmsTests
{
    private const int Hours = 80;
    private static readonly string[] s_devices = ["press-1", "press-2"];

    [Theory]
    [InlineData(300, 1, "never")]
    [InlineData(10, 2, "2h")]
    public async Task An_agent_with_a_turn_each_second_posts_and_ends_the_alarms_of_the_replay(int pace, int samples, string acceptAfter)
    {
        var dataset = new TelemetrySettings
        {
            Name = "presses",
            Filter = "plant/+",
            DeviceLevel = 1,
            Fields = ["load", "oil"],
            Features = ["mean"],
            Window = new() { Samples = samples },
        };
        var monitor = new MonitorSettings
        {
            Dataset = "presses",
            Alarm = new() { AcceptAfter = acceptAfter },
        };
        var agent = new PlayedAgent(dataset, monitor);
        var start = agent.Time.GetUtcNow();
        var rows = RowsOf(pace).ToLookup(static row => row.Second);
        using var folder = new TemporaryFolder();
        var lines = rows.SelectMany(static second => second)
            .Select(row => $"{start.AddSeconds(row.Second):O},{row.Device},{row.Load},{row.Oil}");
        await File.WriteAllLinesAsync(folder["rows.csv"], lines.Prepend("time,press,load,oil"), TestContext.Current.CancellationToken);

        for (var second = 0; second <= Hours * 3600; second++)
        {
            foreach (var row in rows[second])
            {
                agent.Send($"plant/{row.Device}", $$"""{"load":{{row.Load}},"oil":{{row.Oil}}}""");
            }

            await agent.TurnAsync();
            agent.Time.Advance(TimeSpan.FromSeconds(1));
        }

        using var recording = RecordedRows.Open(new([folder["rows.csv"]]) { Device = "press" }, TestContext.Current.CancellationToken);
        var replay = new Replay(new(dataset, monitor, s_devices), start, static _ => { }, static _ => { });
        var alarms = await replay.PlayAsync(recording.Read(), TestContext.Current.CancellationToken);

        Assert.Equal(
            agent.Raised.Select(static one => (one.Alarm.Time, one.Alarm.Kind, one.Alarm.Text)).Order(),
            alarms.Where(static one => one.Alarm.Renewed is null).Select(static one => (one.From, one.Alarm.Kind, one.Alarm.Text)).Order()
        );
        var ends = alarms.Where(one => !one.IsOpen && !alarms.Any(next => next.Device == one.Device && next.From == one.To));
        Assert.Equal(
            agent.Ended.Select(one => (start + one.At, one.Level)).Order(),
            ends.Select(static one => (one.To, one.Device)).Order()
        );
        Assert.Contains(alarms, one =>
            one is { Device: "press-1", IsUnusual: true } && one.From == start.AddHours(60).AddSeconds(30 + Lag())
        );
        Assert.Contains(alarms, static one => one.Alarm.Text.StartsWith("press-2: silent", StringComparison.Ordinal));
        Assert.Contains(alarms, static one => one.Alarm.Text.StartsWith("press-2: no oil", StringComparison.Ordinal));

        int Lag() => (samples - 1) * pace;
    }

    // The second press sends 3 s after the first. It has a gap, and later a probe without values; the first has hot oil for 4 hours.
    private static IEnumerable<(int Second, string Device, string Load, string Oil)> RowsOf(int pace)
    {
        var random = new PortableRandom(7);
        for (var second = 0; second <= Hours * 3600; second += pace)
        {
            var hour = second / 3600;
            yield return (second, s_devices[0], Around(50), Around(hour is >= 60 and < 64 ? 90 : 40));
            if (hour is not (50 or 51 or Hours))
            {
                yield return (second + 3, s_devices[1], Around(hour == 70 ? 5 : 50), hour == 56 ? "null" : Around(40));
            }
        }

        string Around(double middle) => (middle + random.NextDouble()).ToString("0.00", CultureInfo.InvariantCulture);
    }
}
