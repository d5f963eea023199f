using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using FlameEdge.Torch.Native;
using TorchSharp.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.OwnCode;

/// <summary>Mistakes in a user's module are named, and sound modules pass.</summary>
[Collection(nameof(MemoryTests))]
public sealed class ModuleMistakeTests
{
    private static readonly Dataset s_data = TestModels.Clusters(33, 3, seed: 1, shape: 4);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("array", ": _held[0], _held[1].")]
    [InlineData("list", ": _held[0].")]
    [InlineData("dictionary", ": _held[0].")]
    [InlineData("tuple", ": _held[1].")]
    [InlineData("object", ": _held.Layer.")]
    [InlineData("parameters", ": _held[0].")]
    [InlineData("tensor", ": _held.")]
    [InlineData("dropout", ": _held[0].")]
    [InlineData("statistics", ": _held[0].")]
    [InlineData("training-only", ": _held[0].")]
    [InlineData("nested", ": inner._held[0], inner._held[1].")]
    [InlineData("unregistered", ": _head.")]
    [InlineData("made-in-forward", ".")]
    public void Parts_that_are_not_registered_are_refused_by_name(string mistake, string names)
    {
        var error = Assert.Throws<ModelMismatchException>(() => Open(() => Lost(mistake)));

        Assert.StartsWith(
            $"the module 'net' uses layers or parameters that are not registered{names} They",
            error.Message,
            StringComparison.Ordinal
        );
        Assert.Contains("RegisterComponents()", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("frozen")]
    [InlineData("no-grad")]
    [InlineData("shared")]
    [InlineData("constant")]
    [InlineData("unused")]
    [InlineData("activation")]
    [InlineData("module-list")]
    public void Sound_modules_raise_no_alarm(string kind)
    {
        using var trainer = Open(() => Sound(kind));
        var before = trainer.Evaluate(s_data, Token).Loss;

        trainer.Train(s_data, 1, Token);

        Assert.True(trainer.Evaluate(s_data, Token).Loss < before);
    }

    [Fact]
    public void The_check_leaves_values_statistics_and_the_generator_as_they_were()
    {
        TorchRuntime.Start();
        manual_seed(0);
        using var plain = Normalized();
        using var scope = NewDisposeScope();
        var generator = Generator.Default.get_state();

        using var trainer = Open(Normalized);

        var tensors = plain.state_dict();
        Assert.Equal(trainer.Layout.Entries.SelectMany(entry => tensors[entry.Name].data<float>().ToArray()), trainer.Parameters());
        Assert.True(Generator.Default.get_state().Equals(generator));
    }

    [Fact]
    public void A_shape_that_is_wrong_only_for_several_rows_or_in_training_is_named()
    {
        using var pooled = Open(static () => new Net(null, static (_, input) => input.mean([0L], keepdim: true)));
        using var doubled = Open(static () => new Net(null, static (net, input) => net.training ? input.unsqueeze(1) : input));

        var ofRows = Assert.Throws<ModelMismatchException>(() => pooled.Evaluate(s_data, Token));
        var ofMode = Assert.Throws<ModelMismatchException>(() => doubled.Train(s_data, 1, Token));

        Assert.Contains("must give [33, 3] for samples [33, 4] in evaluation mode, not [1, 3]", ofRows.Message, StringComparison.Ordinal);
        Assert.Contains("must give [32, 3] for samples [32, 4] in training mode, not [32, 1, 3]", ofMode.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_output_of_another_type_or_without_a_gradient_is_named()
    {
        using var detached = Open(static () => new Net(null, static (_, input) => input) { Finish = static logits => logits.detach() });

        var ofType = Assert.Throws<ModelMismatchException>(() =>
            Open(static () => new Net(null, static (_, input) => input) { Finish = static logits => logits.to_type(ScalarType.Float64) })
        );
        var ofGradient = Assert.Throws<UserCodeException>(() => detached.Train(s_data, 1, Token));

        Assert.Contains("Float64", ofType.Message, StringComparison.Ordinal);
        Assert.Contains("without a gradient", ofGradient.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_names_the_module_wherever_it_is_thrown()
    {
        var thrown = new FormatException("no such thing");
        var isBroken = false;
        using var trainer = Open(() => isBroken ? throw thrown : new Net(null, (_, input) => isBroken ? throw thrown : input));
        using var pass = trainer.OpenPass([]);
        isBroken = true;
        Action[] uses =
        [
            () => Open(() => throw thrown),
            () => trainer.Initialize(1),
            () => trainer.Train(s_data, 1, Token),
            () => trainer.Evaluate(s_data, Token),
            () => _ = trainer.TapPoints,
            () => pass.Forward(s_data.Features, new float[s_data.Count * 3]),
        ];

        Assert.All(uses.Select(Assert.Throws<UserCodeException>), error =>
            Assert.Equal(("module", "net", thrown), (error.Kind, error.Name, error.InnerException))
        );
    }

    [Fact]
    public void A_failed_backward_pass_names_the_module()
    {
        using var trainer = Open(static () => new Net(null, static (_, input) => input) { Finish = static logits => logits.exp().mul_(2) });
        using var pass = trainer.OpenPass([]);
        pass.Forward(s_data.Features, new float[s_data.Count * 3]);

        Assert.Equal("net", Assert.Throws<UserCodeException>(() => pass.Backward(new float[s_data.Count * 3])).Name);
        Assert.Equal("net", Assert.Throws<UserCodeException>(() => trainer.Train(s_data, 1, Token)).Name);
    }

    [Theory]
    [InlineData(33, 2)]
    [InlineData(1, 1)]
    public void Batch_normalization_trains_although_a_batch_has_one_row(int rows, int steps)
    {
        using var trainer = Open(Normalized);
        var before = trainer.Parameters();

        var result = trainer.Train(s_data.Of([.. Enumerable.Range(0, rows)]), 1, Token);

        Assert.Equal(steps, result.Steps);
        Assert.NotEqual(before, trainer.Parameters());
        Assert.All(trainer.Parameters(), static value => Assert.True(float.IsFinite(value)));
    }

    [Fact]
    public void Only_a_module_that_needs_it_gets_a_filled_last_batch()
    {
        List<long> rows = [];
        using var plain = Open(() => new Net(null, Count));
        using var normalized = Open(() => nn.Sequential(nn.BatchNorm1d(4), new Net(null, Count)));
        rows.Clear();

        plain.Train(s_data, 1, Token);
        normalized.Train(s_data, 1, Token);

        Assert.Equal([32, 1, 32, 32], rows);

        Tensor Count(Net _, Tensor input)
        {
            rows.Add(input.size(0));
            return input;
        }
    }

    [Fact]
    public void Batch_normalization_refuses_a_batch_size_of_one()
    {
        using var trainer = Open(Normalized, new() { BatchSize = 1 });

        var error = Assert.Throws<ModelMismatchException>(() => trainer.Train(s_data, 1, Token));

        Assert.Contains("raise training.batchSize", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_module_may_change_and_dispose_its_input_and_leave_other_tensors_undisposed()
    {
        var whole = new TrainingSpec { BatchSize = null, Epochs = 3 };
        var full = TestModels.Clusters(512, 3, seed: 1, shape: 4);
        using var tidy = Open(static () => new Net(null, static (_, input) => input * 2), whole);
        using var rough = Open(static () => new Net(null, Rough), whole);
        Assert.Equal(tidy.Train(s_data, 1, Token), rough.Train(s_data, 1, Token));
        Assert.Equal(tidy.Evaluate(full, Token).Loss, rough.Evaluate(full, Token).Loss);
        var tensors = Tensor.TotalCount;

        rough.Train(s_data, 2, Token);
        rough.Evaluate(full, Token);

        Assert.InRange(Tensor.TotalCount - tensors, long.MinValue, 0);

        static Tensor Rough(Net _, Tensor input)
        {
            using var doubled = input.mul_(2);
            return doubled.clone().clone();
        }
    }

    private static nn.Module<Tensor, Tensor> Normalized() =>
        nn.Sequential(nn.Linear(4, 8), nn.BatchNorm1d(8), nn.Dropout(0.2), nn.Linear(8, 3));

    private static nn.Module<Tensor, Tensor> Lost(string mistake) =>
        mistake switch
        {
            "array" => Net.Of(new[] { nn.Linear(4, 4), nn.Linear(4, 4) }, static (held, input) => held[1].call(held[0].call(input))),
            "list" => Net.Of(new List<Linear> { nn.Linear(4, 4) }, static (held, input) => held[0].forward(input)),
            "dictionary" => Net.Of(new Dictionary<int, Linear> { [7] = nn.Linear(4, 4) }, static (held, input) => held[7].call(input)),
            "tuple" => Net.Of((1, nn.Linear(4, 4)), static (held, input) => held.Item2.call(input)),
            "object" => Net.Of(new Holder(nn.Linear(4, 4)), static (held, input) => held.Layer.call(input)),
            "parameters" => Net.Of(new[] { nn.Parameter(ones(4)) }, static (held, input) => input * held[0]),
            "tensor" => Net.Of(ones(4, requires_grad: true), static (held, input) => input * held),
            "dropout" => Net.Of(new[] { nn.Dropout(0.5) }, static (held, input) => held[0].call(input)),
            "statistics" => Net.Of(new[] { nn.BatchNorm1d(4, affine: false) }, static (held, input) => held[0].call(input)),
            "training-only" => new Net(new[] { nn.Linear(4, 4) }, static (net, input) =>
                net.training ? net.Held<Linear[]>()[0].call(input) : input
            ),
            "nested" => nn.Sequential(("inner", Lost("array"))),
            "unregistered" => new Net(null, static (_, input) => input, registers: false),
            _ => new Net(null, static (_, input) => nn.Linear(4, 4).call(input)),
        };

    private static nn.Module<Tensor, Tensor> Sound(string kind)
    {
        var layer = nn.Linear(4, 4);
        if (kind == "frozen")
        {
            layer.parameters().ToList().ForEach(static parameter => parameter.requires_grad_(false));
        }

        return kind switch
        {
            "frozen" => Net.Of(new[] { layer }, static (held, input) => held[0].call(input)),
            "no-grad" => Net.Of(new[] { layer }, static (held, input) => held[0].call(input).detach()),
            "shared" => nn.Sequential(layer, Net.Of(new[] { layer }, static (held, input) => held[0].call(input))),
            "constant" => Net.Of(new[] { ones(4) }, static (held, input) => input * held[0]),
            "unused" => Net.Of((layer, nn.Dropout(0.5), nn.BatchNorm1d(4)), static (_, input) => input),
            "activation" => Net.Of(new[] { nn.ReLU() }, static (held, input) => held[0].call(input)),
            _ => Net.Of(nn.ModuleList(layer), static (held, input) => held[0].call(input)),
        };
    }

    private static TorchTrainer Open(Func<nn.Module<Tensor, Tensor>> create, TrainingSpec? training = null) =>
        Trainers.Open(new() { Kind = "torch", Module = "net" }, s_data, training, new TorchEngine().AddModule("net", (_, _) => create()));

    private sealed record Holder(Linear Layer);

    // A registered last layer, behind a function of whatever the module holds.
    private sealed class Net : nn.Module<Tensor, Tensor>
    {
        private readonly object? _held;
        private readonly Func<Net, Tensor, Tensor> _start;
        private readonly Linear _head = nn.Linear(4, 3);

        public Net(object? held, Func<Net, Tensor, Tensor> start, bool registers = true)
            : base("net")
        {
            _held = held;
            _start = start;
            if (registers)
            {
                RegisterComponents();
            }
        }

        public Func<Tensor, Tensor> Finish { get; init; } = static logits => logits;

        public static Net Of<T>(T held, Func<T, Tensor, Tensor> start) => new(held, (net, input) => start(net.Held<T>(), input));

        public T Held<T>() => (T)_held!;

        public override Tensor forward(Tensor input) => Finish(_head.call(_start(this, input)));
    }
}
