using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>A slow line between two brokers. No agent can see it, because each is beside its own broker.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class BridgedLineTests
{
    [Theory]
    [InlineData(100_000)]
    [InlineData(600_000)]
    public async Task No_byte_crosses_a_bridge_twice(int modelBytes)
    {
        const int Rate = 12_000;
        var clock = new VirtualClock();
        await using var broker = await Mosquitto.StartAsync();
        await using var line = new ThinLine(broker.Port, Rate, clock);
        await using var site = await Mosquitto.StartAsync(new MosquittoSetup { More = BridgeTo(line.Port) });
        await using var job = new LineJob(broker, clock) { Ports = { [Fleet.Trainer(0)] = site.Port } };
        var least = 2.0 * modelBytes / Rate;
        var rounds = new RoundSpec { Count = 2, Deadline = TimeSpan.FromSeconds((2 * least) + 30) };

        await job.RunAsync(TestJobs.Flat(2, rounds, LineJob.Training), modelBytes);

        var (needed, twice) = Crossing.CountBodies(line.Crossings);
        Assert.InRange(needed, 4 * modelBytes, 4.01 * modelBytes);
        Assert.Equal(0, twice);
        Assert.InRange(job.Observer.Rounds[^1].Seconds, least, (1.25 * least) + 2);
    }

    private static string[] BridgeTo(int port) =>
        [
            "connection site",
            $"address 127.0.0.1:{port}",
            "notifications_local_only true",
            "notification_topic flameedge/fleet/_bridge/alive",
            "keepalive_interval 600",
            "topic flameedge/fleet/at-trainer_0/alive out 1",
            "topic flameedge/here/+/+/+/at-trainer_0/+ out 1",
            "topic flameedge/data/+/+/+/at-trainer_0/+/+ out 0",
            "topic flameedge/here/+/+/+/+/at-trainer_0 in 1",
            "topic flameedge/data/+/+/+/+/at-trainer_0/+ in 0",
        ];
}
