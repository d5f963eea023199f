using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

/// <summary>A run keeps the tensors of its ONNX file that it began with.</summary>
public class ModelRulesTests
{
    [Fact]
    public async Task A_new_run_learns_the_whole_file_also_when_it_is_resumed()
    {
        var state = new MemoryStateStore();

        Assert.Equal([false, false], await RunAsync(state, "onnx", rounds: 1));
        Assert.Equal([false, false], await RunAsync(state, "onnx", rounds: 2));
    }

    [Fact]
    public async Task A_state_without_the_mark_keeps_the_former_tensors()
    {
        // Like an older version, a run of a built-in model writes no mark.
        var state = new MemoryStateStore();
        await RunAsync(state, "softmax", rounds: 1);

        Assert.Equal([true, true], await RunAsync(state, "onnx", rounds: 2));
        Assert.Equal([true, true], await RunAsync(state, "onnx", rounds: 3));
    }

    private static async Task<List<bool>> RunAsync(MemoryStateStore state, string kind, int rounds)
    {
        var plan = TestJobs.Flat(1, new() { Count = rounds }, new());
        var engine = new Recording();
        await new InMemoryJob(new(plan.Job with { Model = new() { Kind = kind } }, plan.Workers))
        {
            State = state,
            Engine = engine,
        }.RunAsync(TestContext.Current.CancellationToken);
        return [.. engine.HadFormerTensors];
    }

    private sealed class Recording : IEngine
    {
        public System.Collections.Concurrent.ConcurrentQueue<bool> HadFormerTensors { get; } = [];

        public string Name => "onnx";

        public string Version => "1";

        public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training)
        {
            HadFormerTensors.Enqueue(model.HasFormerTensors);
            return new SoftmaxEngine().Open(model with { Kind = "softmax" }, sampleShape, classCount, training);
        }
    }
}
