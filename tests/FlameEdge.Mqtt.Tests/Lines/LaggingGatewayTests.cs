using FlameEdge.Channels;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>Eager rounds that are quicker than one gateway's line.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class LaggingGatewayTests
{
    private const int SlowRate = 12_000;
    private const int RoundCount = 24;
    private static readonly WorkerId s_slow = Fleet.Trainer(0);

    // All that waits for the gateway is then in its line, where the test sees it.
    private static readonly MosquittoSetup s_withoutQueue = new() { More = ["max_inflight_messages 0"] };

    [Theory]
    [InlineData(100_000, 100_000)]
    [InlineData(100_000, 2_000_000)]
    [InlineData(600_000, 400_000)]
    public async Task At_most_three_models_wait_for_it(int modelBytes, int fastRate)
    {
        await using var broker = await Mosquitto.StartAsync(s_withoutQueue);
        await using var job = new LineJob(broker, new VirtualClock());
        var line = Lay(job, fastRate);

        await job.RunAsync(PlanOf(RoundCount), modelBytes);

        Assert.Equal(RoundCount, job.Observer.Rounds.Count);
        Assert.InRange(line.LongestQueueDown, modelBytes / 2, 3.1 * modelBytes);
    }

    [Fact]
    public async Task It_is_counted_again_when_its_line_has_recovered()
    {
        const int ModelBytes = 100_000;
        await using var broker = await Mosquitto.StartAsync();
        await using var job = new LineJob(broker, new VirtualClock());
        var line = Lay(job, fastRate: 100_000);
        job.Observer = new() { OnRound = round => line.SetRate(round.Round < RoundCount / 2 ? SlowRate : 1_000_000) };

        await job.RunAsync(PlanOf(RoundCount), ModelBytes);

        var models = line.Crossings.Where(static one => one is { IsUp: false, IsLargeBody: true, Header.MessageKind: MessageKind.Model });
        Assert.Contains(models, static one => one.Topic.EndsWith($"/{s_slow}", StringComparison.Ordinal));
        Assert.EndsWith("/trainer", models.Last().Topic, StringComparison.Ordinal);
        Assert.All(job.Observer.Rounds.TakeLast(RoundCount / 3), static round =>
            Assert.Contains(round.Verdicts, static one => one.Worker == s_slow.Value && one.Verdict == Verdict.Counted)
        );
    }

    private static ThinLine Lay(LineJob job, int fastRate)
    {
        job.Lay(Fleet.Trainer(1), fastRate);
        job.Lay(Fleet.Trainer(2), fastRate);
        return job.Lay(s_slow, SlowRate);
    }

    private static JobPlan PlanOf(int rounds) =>
        TestJobs.Flat(
            3,
            new()
            {
                Count = rounds,
                Quorum = 2,
                Eager = true,
            },
            LineJob.Training
        );
}
