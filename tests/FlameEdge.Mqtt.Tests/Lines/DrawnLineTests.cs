using System.Globalization;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>Whole jobs with a drawn model size, codec, graph, rate and loss.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class DrawnLineTests(ITestOutputHelper output)
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 8)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task A_job_completes_in_twice_the_time_of_its_lines(int seed) => PlayAsync(LineDraw.Of(seed));

    [Theory]
    [InlineData("flat", 204_000, "none")] // A model is one packet.
    [InlineData("flat", 407_000, "top-k and delta")] // The codec makes it one.
    [InlineData("hybrid", 150_000, "none")] // The leader's model needs longer than a member's pause between two reports.
    public Task A_model_does_not_flood_a_slow_line(string graph, int bytes, string codec) =>
        PlayAsync(new(0, graph, bytes, codec, BytesPerSecond: 12_000, Loss: 0));

    [Fact]
    public Task A_ring_gets_its_first_model_once_although_its_leader_leaves_after_the_agreement_on_data() =>
        PlayAsync(new(0, "hybrid", 30_000, "none", BytesPerSecond: 12_000, Loss: 0), mostTwice: 0);

    [Fact(Explicit = true)]
    [Trait("long", "drawn-lines")]
    public async Task Jobs_complete_with_further_seeds()
    {
        List<int> failed = [];
        foreach (var seed in Enumerable.Range(NumberIn("FLAMEEDGE_SEED", 9), NumberIn("FLAMEEDGE_SEEDS", 200)))
        {
            if (await Record.ExceptionAsync(() => PlayAsync(LineDraw.Of(seed))) is { } error)
            {
                output.WriteLine($"seed {seed}: {error.Message}");
                failed.Add(seed);
            }
        }

        Assert.Empty(failed);
    }

    private static int NumberIn(string variable, int otherwise) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), CultureInfo.InvariantCulture, out var number) ? number : otherwise;

    private async Task PlayAsync(LineDraw draw, double mostTwice = 0.2)
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var job = new LineJob(broker, new VirtualClock()) { AgreesOnData = true };
        var plan = draw.ToPlan();
        foreach (var worker in plan.Workers.Where(static worker => worker.Role.Value != "aggregator"))
        {
            var luck = new Random((draw.Seed * 100) + job.Lines.Count);
            job.Lay(worker.Id, draw.BytesPerSecond).Loses = _ =>
            {
                lock (luck)
                {
                    return luck.NextDouble() < draw.Loss;
                }
            };
        }

        var error = await Record.ExceptionAsync(() => job.RunAsync(plan, draw.ModelBytes));

        var bodies = job.Lines.Values.Select(static line => Crossing.CountBodies(line.Crossings)).ToList();
        var twice = bodies.Max(static line => (double)line.Twice / Math.Max(1, line.Needed));
        var seconds = string.Join(", ", job.Observer.Rounds.Select(static round => $"{round.Seconds:0.0}"));
        output.WriteLine($"{draw}: rounds of {seconds} s, {twice:P0} twice");
        if (error is not null || Environment.GetEnvironmentVariable("FLAMEEDGE_SEEDS") == "1")
        {
            output.WriteLine(job.Describe());
        }

        Assert.Null(error);
        Assert.Equal("completed", job.Observer.End?.State);
        Assert.NotNull(job.Observer.End?.Description);
        Assert.Equal(LineDraw.Rounds, job.Observer.Rounds.Max(static round => round.Round));
        Assert.All(job.Observer.Rounds.SelectMany(static round => round.Verdicts), static one =>
            Assert.Equal(Rounds.Verdict.Counted, one.Verdict)
        );
        Assert.All(job.Observer.Rounds, round => Assert.InRange(round.Seconds, 0, draw.Deadline.TotalSeconds));
        Assert.InRange(twice, 0, draw.Loss > 0 ? double.MaxValue : mostTwice);
    }
}
