using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Federated.Selection;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>Faults in the code of a user's own program.</summary>
public class UserCodeTests
{
    [Theory]
    [InlineData("abc", "train", "FormatException")]
    [InlineData("1", "trian", "'trian'")]
    public async Task A_role_that_fails_is_named(string maxNorm, string step, string fault)
    {
        var options = new FlameEdgeJobOptions
        {
            Overrides =
            {
                ["topology.roles.trainer.program"] = "cautious",
                ["topology.roles.trainer.settings"] = $"{{ maxNorm: {maxNorm} }}",
            },
        };
        options.Roles.Add("cautious", context => new Cautious(context, step));

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("role", "cautious"), (error.Kind, error.Name));
        Assert.Contains(fault, error.Message, StringComparison.Ordinal);
        Assert.NotNull(error.InnerException);
    }

    [Fact]
    public async Task A_selector_that_fails_is_named()
    {
        var options = new FlameEdgeJobOptions { Overrides = { ["topology.channels.param.selector"] = "none" } }.AddSelector(
            "none",
            (_, _) => new Nobody()
        );

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("selector", "none"), (error.Kind, error.Name));
        Assert.IsType<NotSupportedException>(error.InnerException);
    }

    [Fact]
    public async Task An_engine_that_fails_is_named()
    {
        var options = new FlameEdgeJobOptions
        {
            Engines = { new SoftmaxEngine { OnTrain = static (_, _) => throw new InvalidOperationException("no graphics card") } },
        };

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("engine", "test"), (error.Kind, error.Name));
        Assert.Contains("no graphics card", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scaffold")]
    [InlineData("feddyn")]
    public async Task An_engine_that_cannot_correct_gradients_is_refused_for_an_optimizer_that_needs_it(string optimizer)
    {
        var options = new FlameEdgeJobOptions { Engines = { new PlainEngine() }, Overrides = { ["optimizer"] = optimizer } };

        var error = await Assert.ThrowsAsync<TopologyException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.StartsWith($"optimizer: {optimizer} adds to gradients", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_module_of_Torch_is_opened_by_that_engine_although_ONNX_Runtime_comes_first()
    {
        var options = new FlameEdgeJobOptions
        {
            Engines = { new Onnx.OnnxEngine(), new PlainEngine() },
            Overrides = { ["model"] = "{ kind: torch, module: mine }", ["rounds.count"] = "1" },
        };

        using var result = await FlameEdgeJob.RunAsync(Presses.Folder, options, null, TestContext.Current.CancellationToken);

        Assert.Contains("; torch 0;", result.Record.Runtime, StringComparison.Ordinal);
    }

    private sealed class PlainEngine : IEngine
    {
        public string Name => "torch";

        public string Version => "0";

        public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training) => new PlainTrainer();
    }

    private sealed class PlainTrainer : ITrainer
    {
        public ParameterLayout Layout { get; } = ParameterLayout.Of([("w", [1], ParameterKind.Trainable)]);

        public void Initialize(ulong seed) { }

        public void Load(ReadOnlySpan<float> parameters) { }

        public void Save(Span<float> parameters) => parameters.Clear();

        public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) => new(data.Count, 1, 0);

        public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) => new(data.Count, 1, 0);

        public void Dispose() { }
    }

    private sealed class Cautious(RoleContext context, string step) : SynchronousTrainer(context)
    {
        private readonly double _maxNorm = double.Parse(context.Role.Settings["maxNorm"], CultureInfo.InvariantCulture);

        public override Step Compose() => ((Chain)base.Compose()).InsertAfter(step, new Tasklet("clip", _ => Task.FromResult(_maxNorm)));
    }

    private sealed class Nobody : ISelector
    {
        public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) => throw new NotSupportedException();
    }
}
