using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Costs;

/// <summary>Jobs on a virtual clock whose trainers take given times, with a model that is far larger than the heads of messages.</summary>
internal static class UnevenJobs
{
    /// <summary>The bytes of the model's values.</summary>
    public const int ModelBytes = (Features + 1) * 2 * sizeof(float);

    private const int Features = 20_000;

    /// <summary>Four trainers. In a tree and in rings, trainers 0 and 2 are one group, and 1 and 3 the other.</summary>
    public static JobPlan Plan(string graph, RoundSpec rounds)
    {
        var training = new TrainingSpec { Steps = 1, BatchSize = null };
        return graph switch
        {
            "flat" => TestJobs.Flat(4, rounds, training),
            "tree" => TestJobs.Tree(4, 2, rounds, training),
            "ring" => TestJobs.Ring(4, rounds, training),
            "hybrid" => TestJobs.Hybrid(4, 2, rounds, training),
            "asynchronous" => Asynchronous(TestJobs.Flat(4, rounds, training)),
            _ => throw new ArgumentOutOfRangeException(nameof(graph)),
        };
    }

    /// <summary>A job in which the trainer with dataset d-N trains for the Nth of these seconds.</summary>
    public static InMemoryJob Job(JobPlan plan, VirtualClock clock, params double[] seconds) =>
        new(plan) { Engine = Engine(clock, seconds), Load = Rows };

    public static SoftmaxEngine Engine(VirtualClock clock, params double[] seconds) =>
        new() { OnTrain = (data, token) => clock.Compute(TimeSpan.FromSeconds(seconds[data[^1] - '0']), token) };

    public static Dataset Rows(DatasetSpec spec) => new(spec.Id.Value, [Features], 2, new float[2 * Features], new[] { 0, 1 });

    public static async Task<JobEnd> RunAsync(JobPlan plan, params double[] seconds)
    {
        var clock = new VirtualClock();
        var end = (await Job(plan, clock, seconds).RunAsync(clock)).End;
        Assert.NotNull(end);
        Assert.Equal("completed", end.State);
        return end;
    }

    private static JobPlan Asynchronous(JobPlan plan)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal) { ["buffer"] = "2" };
        var roles = plan.Job.Graph.Roles.Select(role =>
            role.IsDataConsumer ? role : role with { Program = Programs.AsynchronousAggregator, Settings = settings }
        );
        return new(plan.Job with { Graph = plan.Job.Graph with { Roles = [.. roles] } }, plan.Workers);
    }
}
