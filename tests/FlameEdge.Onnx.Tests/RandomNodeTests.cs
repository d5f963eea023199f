using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Graphs.Chance;
using FlameEdge.Onnx.Inspection;
using FlameEdge.Onnx.Losses;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Onnx.Training;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Tests;

public class RandomNodeTests
{
    private const float Kept = 0.75f;

    private static readonly Dataset s_data = TestModels.Clusters(21, 3, seed: 3, shape: 4);

    // Each keeps a value with the probability Kept, and leaves its mean as it is.
    private static readonly Dictionary<string, Func<GraphWriter, Value, Value>> s_masks = new(StringComparer.Ordinal)
    {
        ["less"] = static (w, h) => Scaled(h, Uniform(h).Below(Kept)),
        ["greater"] = static (w, h) => Scaled(h, Uniform(h).Above(1 - Kept)),
        ["limit-first"] = static (w, h) => Scaled(h, w.Op("GreaterOrEqual", w.Scalar(Kept), Uniform(h))),
        ["not"] = static (w, h) => Scaled(h, w.Op("Not", Uniform(h).Above(Kept))),
        ["other-limits"] = static (w, h) => Scaled(h, w.Op("RandomUniformLike", [h], Attributes.Of("low", -3f)).Below(0)),
        ["rows"] = static (w, h) => Scaled(h, Uniform(h.Slice(1, 0, 1)).Below(Kept)),
        ["floor"] = static (w, h) => Scaled(h, w.Op("Floor", Uniform(h) + Kept)),
        ["bernoulli"] = static (w, h) => Scaled(h, w.Op("Bernoulli", w.Zeros(h.Shape()) + Kept)),
        ["where"] = static (w, h) => Uniform(h).Below(Kept).Choose(h / w.Scalar(Kept)),
        ["time-first"] = static (w, h) => Dropout(h.Transpose(1, 0), 1 - Kept).Transpose(1, 0),
        ["merged-rows"] = static (w, h) => Dropout(h.Reshape(-1, 2), 1 - Kept).Reshape(-1, 4),
    };

    private static readonly Dictionary<string, Func<GraphWriter, Value, Value>> s_noise = new(StringComparer.Ordinal)
    {
        ["RandomNormalLike"] = static (w, h) => h + w.Op("RandomNormalLike", [h], Attributes.Of("scale", 0.5f)),
        ["RandomUniformLike"] = static (w, h) => h * w.Op("RandomUniformLike", [h], Attributes.Of("high", 2f)),
        ["RandomNormal"] = static (w, h) => h + w.Op("RandomNormal", [], Attributes.Of("shape", [4L]), Attributes.Of("scale", 0.001f)),
        ["Multinomial"] = static (w, h) => (h * w.Op("Multinomial", h).ToFloat()) - 0.5f,
    };

    public static TheoryData<string> Masks => [.. s_masks.Keys];

    public static TheoryData<string> Noise => [.. s_noise.Keys];

    public static TheoryData<string> All => [.. s_masks.Keys, .. s_noise.Keys];

    [Theory]
    [MemberData(nameof(All))]
    public void Training_depends_on_the_seed_alone(string name) => WithTrainer(Classifier(LayerOf(name)), (trainer, _) =>
        {
            var first = Trained(1);
            Assert.NotEqual(first, Trained(2));
            Assert.Equal(first, Trained(1));

            float[] Trained(ulong seed)
            {
                trainer.Initialize(0);
                trainer.Train(s_data, seed, TestContext.Current.CancellationToken);
                return trainer.Parameters();
            }
        });

    [Theory]
    [MemberData(nameof(All))]
    public void Each_step_draws_anew_and_keeps_the_mean(string name)
    {
        var losses = Losses(LayerOf(name), rows: 40_000);

        // Five deviations of the mean. A row's variance is at most 1/3, or 1.25 for the drawn class.
        var tolerance = name == "Multinomial" ? 0.028 : 0.0144;
        Assert.All(losses, loss => Assert.Equal(1, loss, tolerance));
        Assert.NotEqual(losses[0], losses[1]);
    }

    [Fact]
    public void Dropouts_take_the_numbers_of_the_seed_in_the_order_of_the_nodes()
    {
        var random = new PortableRandom(1, 1);

        var losses = Losses(static (_, h) => Dropout(h, 0.5f) + Dropout(Dropout(h, 0), 0.75f), rows: 4);

        Assert.Equal([Expected(), Expected()], losses);

        float Expected() => Mean(0.5f) + (0 * Mean(0)) + Mean(0.75f);

        float Mean(float ratio) => Enumerable.Range(0, 16).Average(_ => random.NextDouble() < ratio ? 0 : 1 / (1 - ratio));
    }

    [Theory]
    [MemberData(nameof(Masks))]
    public void Scores_and_exports_have_the_mean_of_a_mask(string name) =>
        WithTrainer(Classifier(static (_, h) => h), (plain, _) => WithTrainer(Classifier(s_masks[name]), (trainer, path) =>
            {
                var token = TestContext.Current.CancellationToken;
                Assert.Equal(plain.Evaluate(s_data, token).Loss, trainer.Evaluate(s_data, token).Loss, 1e-6);
                Assert.DoesNotContain(trainer.Exported().Graph.Node, RandomNodes.Is);
                Assert.Null(trainer.Notice);
                var slopes = GradientCheck.Of(path, new Dictionary<string, IReadOnlyList<long>>());
                Assert.All(slopes, static slope => Assert.InRange(slope.Error, 0, GradientCheck.Tolerance));
            }));

    [Theory]
    [MemberData(nameof(Noise))]
    public void Other_random_nodes_are_named(string name) => WithTrainer(Classifier(s_noise[name]), (trainer, path) =>
        {
            Assert.Contains($"predictions are random, because what '{name}' draws", trainer.Notice, StringComparison.Ordinal);
            Assert.Equal(trainer.Notice, ModelInspection.Of(path).Notice);
        });

    private static Func<GraphWriter, Value, Value> LayerOf(string name) => s_masks.GetValueOrDefault(name) ?? s_noise[name];

    private static Value Uniform(Value like) => like.Graph.Op("RandomUniformLike", like);

    private static Value Scaled(Value h, Value mask) => h * (mask.ToFloat() / h.Graph.Scalar(Kept));

    private static Value Dropout(Value h, float ratio)
    {
        var isOn = h.Graph.Op("Constant", [], Attributes.Of("value", Tensors.OfWhole(DataType.Bool, "", [], [1])));
        return h.Graph.Op("Dropout", h, h.Graph.Scalar(ratio), isOn);
    }

    private static ModelProto Classifier(Func<GraphWriter, Value, Value> layer) =>
        ModelBytes.Of(["N", 4], (w, x) => w.Op("Gemm", layer(w, w.Op("Gemm", x, ModelBytes.Weight(w, 4, 4))), ModelBytes.Weight(w, 4, 3)));

    // The mean of the layer's values for an input of ones, in two steps with the seed 1.
    private static float[] Losses(Func<GraphWriter, Value, Value> layer, int rows)
    {
        var model = ModelBytes.Of(["N", 4], (w, x) => layer(w, x).MatMul(ModelBytes.Weight(w, 4, 1)));
        var loss = new ProjectionLoss([("MatMul", "weight")]);
        var graph = new TrainingGraph(new ForwardGraph(model, "random"), ["tensor"], loss, StepRule.Of(new() { LearningRate = 1e-12 }));
        using var state = new StateBuffers(graph.ToLayout(), graph.Rule);
        using var session = new StepSession(graph, state, "random", 1);
        using var samples = OrtValue.CreateTensorValueFromMemory(Enumerable.Repeat(1f, rows * 4).ToArray(), [rows, 4]);
        using var weights = OrtValue.CreateTensorValueFromMemory(Enumerable.Repeat(0.25f / rows, rows).ToArray(), [rows, 1]);
        state.Parameters.Fill(1);
        session.Bind("x", samples);
        session.Bind("weight", weights);
        session.Seed(1);
        return [session.Step(), session.Step()];
    }

    // One batch holds all rows, so only the draws depend on the seed.
    private static void WithTrainer(ModelProto model, Action<OnnxTrainer, string> use) => ModelBytes.WithFile(model, path =>
        {
            using var trainer = Trainers.Open(new ModelSpec { Kind = "onnx", Path = path }, s_data, new() { Epochs = 3, BatchSize = null });
            trainer.Initialize(0);
            use(trainer, path);
        });
}
