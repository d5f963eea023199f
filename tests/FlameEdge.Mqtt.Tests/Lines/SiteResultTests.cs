using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>What the result says about a site of two trainers, each on a gateway of its own.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SiteResultTests
{
    private const int ModelBytes = 10_000;
    private static readonly RoundSpec s_rounds = new() { Count = 2 };

    [Theory]
    [InlineData("ring", true)]
    [InlineData("param", true)]
    [InlineData("ring", false)]
    public async Task A_local_channel_counts_its_bytes_as_a_detour_only_if_the_direct_way_is_blocked(string local, bool isBlocked)
    {
        using var closed = new ClosedPort();
        var plan = local == "ring" ? TestJobs.Hybrid(2, 1, s_rounds, LineJob.Training) : TestJobs.Tree(2, 1, s_rounds, LineJob.Training);
        var channels = plan.Job.Graph.Channels.Select(channel => channel.Name.Value == local ? channel with { Backend = "tcp" } : channel);

        var end = await RunAsync(
            new(plan.Job with { Graph = plan.Job.Graph with { Channels = [.. channels] } }, plan.Workers),
            announced: isBlocked ? $"127.0.0.1:{closed.Number}" : null
        );

        var bytes = end.Rounds[^1].Traffic![local];
        Assert.True(bytes is { IsLocal: true, Up: > ModelBytes, Down: > ModelBytes }, $"{bytes}");
        Assert.Equal(isBlocked ? (bytes.Up, bytes.Down) : (0, 0), (bytes.DetourUp, bytes.DetourDown));
        Assert.Equal(
            isBlocked,
            end.Doubts.Any(doubt => doubt.StartsWith($"channel '{local}' went through the broker", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_ring_below_an_aggregator_has_no_score_of_held_out_rows_and_the_doubt_says_why()
    {
        var plan = TestJobs.Hybrid(2, 1, s_rounds, LineJob.Training);
        var job = plan.Job with
        {
            Evaluation = null,
            Datasets = plan.Job.Datasets.ToDictionary(static one => one.Key, static one => one.Value with { HoldOut = 0.2 }),
            Model = plan.Job.Model! with { Input = [ModelBytes / sizeof(float) / 2], Classes = 2 },
        };

        var end = await RunAsync(new(job, plan.Workers), announced: null);

        Assert.Null(end.Rounds[^1].Accuracy);
        Assert.Contains(end.Doubts, static doubt => doubt.Contains("because rings below an aggregator", StringComparison.Ordinal));
    }

    private static async Task<JobEnd> RunAsync(JobPlan plan, string? announced)
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var job = new LineJob(broker, new VirtualClock()) { Configure = (_, options) => options.Direct.Announce = announced };
        await job.RunAsync(plan, ModelBytes);
        Assert.NotNull(job.Observer.End);
        return job.Observer.End;
    }
}
