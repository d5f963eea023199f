using System.Globalization;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Canoe;

[Trait("Category", "Golden")]
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public class CanoeIdleTests
{
    private const int Sites = 5;
    private const int First = 150;
    private const int Last = 270;

    // On this clock the batches take the same time on every machine, and so the same number of heartbeats.
    private readonly VirtualClock _clock = new();

    // Counted on the wire and not by the broker: its own count is up to three seconds old, and what the sites say when they take leave has
    // fallen into it.
    [Fact]
    public async Task In_a_world_that_does_not_change_a_site_moves_less_than_five_bytes_a_batch()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(
            folder["job.json"],
            CanoeJobs.Stored("digits", "W6", "mqtt", """ "batchesPerSecond": 20, """),
            TestContext.Current.CancellationToken
        );
        await using var broker = await Mosquitto.StartAsync();
        await using var cable = new TcpProxy(() => broker.Port) { HidesKeepAlive = true };
        await using var relay = BrokerRelay.Start(new Uri($"mqtt://127.0.0.1:{cable.Port}"));
        using var output = new TestOutput();
        var run = ClockedProgram.RunAsync(
            ["run", folder["job.json"], "--broker", relay.Uri.ToString().TrimEnd('/'), "--out", folder["out"]],
            _clock,
            output,
            TestContext.Current.CancellationToken
        );

        // From the 150th batch, or later if somebody has not announced itself by then, to the 270th of 300, before anybody takes leave.
        var (first, start) = await AtBatchAsync(folder["out", "events.jsonl"], First, relay, run);
        var (last, end) = await AtBatchAsync(folder["out", "events.jsonl"], Last, relay, run);
        await _clock.RunSlowlyAsync(run);

        Assert.True(await run == 0, output.ToString());
        Assert.True(last - first > 30, "the sites were ready too late for a measurement");
        Assert.True(start.Values.Sum() > 10_000, "joining has not been counted: is the relay in the way?");
        var moved = end.ToDictionary(pair => pair.Key, pair => pair.Value - start.GetValueOrDefault(pair.Key));
        moved.Remove(WireKind.KeepAlive);
        var perBatch = (double)moved.Values.Sum() / (last - first) / Sites;
        TestContext.Current.SendDiagnosticMessage(string.Create(CultureInfo.InvariantCulture, $"{perBatch:0.00} bytes per batch and site"));
        Assert.True(
            perBatch < 5,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{perBatch:0.00} bytes per batch and site: "
                    + $"{string.Join(", ", moved.Where(pair => pair.Value > 0).Select(pair => $"{pair.Key.Name} {pair.Key.Channel} {pair.Value}"))}"
            )
        );
    }

    // All that has passed the broker's port when all sites are ready and the target is at that batch.
    private async Task<(long Batch, IReadOnlyDictionary<WireKind, long> Bytes)> AtBatchAsync(
        string path,
        long wanted,
        BrokerRelay relay,
        Task run
    )
    {
        var batch = -1L;
        await _clock.RunSlowlyAsync(Eventually.HoldsAsync(HasComeSoFar));
        return (batch, relay.Bytes);

        bool HasComeSoFar()
        {
            var events = File.Exists(path) ? Read(path) : [];
            var scores = events.Where(static happened => happened is { Event: "score", Site: CanoeProcesses.Target });
            batch = scores.Max(static happened => (long?)happened.Batch) ?? -1;
            var hasCome = batch >= wanted && events.Count(static happened => happened.Event == "warm") >= Sites;
            Assert.True(hasCome || !run.IsCompleted, "the run ended before it had come so far");
            return hasCome;
        }
    }

    private static List<CanoeEvent> Read(string path)
    {
        using var file = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return
        [
            .. file.ReadToEnd()
                .Split('\n')
                .Select(static line => CanoeEvent.Read(System.Text.Encoding.UTF8.GetBytes(line)))
                .OfType<CanoeEvent>(),
        ];
    }
}
