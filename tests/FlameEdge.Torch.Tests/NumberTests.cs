using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;

namespace FlameEdge.Torch.Tests;

/// <summary>Both engines learn measured values: by hand where one row is enough, and alike where it is not.</summary>
public class NumberTests
{
    private const double Tolerance = 1e-4;
    private static readonly TrainingSpec s_huber = new()
    {
        PredictsNumbers = true,
        Loss = LossKind.Huber,
        HuberDelta = 0.1,
        LearningRate = 1,
        BatchSize = null,
    };

    public static TheoryData<IEngine> Engines => [new OnnxEngine(), new TorchEngine()];

    /// <summary>
    /// Outputs 0.5 and −1 for targets 0.2 and 0. Huber with 0.1: (0.1·(0.3 − 0.05) + 0.1·(1 − 0.05)) / 2 = 0.06; squares: (0.09 + 1) / 2 =
    /// 0.545.
    /// </summary>
    [Theory]
    [MemberData(nameof(Engines))]
    public void Loss_and_gradient_are_those_worked_out_by_hand(IEngine engine)
    {
        Check(engine, s_huber, 0.06, [0.05f, -0.05f]);
        Check(engine, s_huber with { Loss = LossKind.MeanSquared }, 0.545, [0.3f, -1f]);
    }

    [Theory]
    [InlineData("softmax", LossKind.Huber, null)]
    [InlineData("mlp", LossKind.Huber, 16)]
    [InlineData("mlp", LossKind.MeanSquared, 16)]
    public void Both_engines_learn_alike(string kind, LossKind loss, int? batch)
    {
        var training = s_huber with { Loss = loss, LearningRate = 0.05, Epochs = 3, BatchSize = batch };
        var model = kind == "mlp" ? TestModels.Mlp("relu", 12) : TestModels.Softmax;
        var data = Rows(120);
        using var torch = new TorchEngine().Open(model, data, training);
        using var onnx = new OnnxEngine().Open(model, data, training);
        torch.Initialize(3);
        onnx.Initialize(3);

        var losses = (torch.Train(data, 5, default).Loss, onnx.Train(data, 5, default).Loss);

        Assert.Equal(losses.Item1, losses.Item2, Tolerance);
        Assert.Equal(torch.Parameters(), onnx.Parameters(), TestModels.Close(Tolerance));
        var first = torch.Evaluate(data, default);
        var second = onnx.Evaluate(data, default);
        Assert.Equal(first.Loss, second.Loss, Tolerance);
        Assert.Equal(["power", "temperature"], first.Numbers!.Select(number => number.Label));
        Assert.All(first.Numbers!.Zip(second.Numbers!), pair => Assert.Equal(1, pair.First.Mae / pair.Second.Mae, 1e-3));
    }

    [Theory]
    [MemberData(nameof(Engines))]
    public void Losses_of_single_rows_average_to_that_of_all(IEngine engine)
    {
        var data = Rows(30);
        using var trainer = engine.Open(TestModels.Mlp("tanh", 5), data, s_huber);
        trainer.Initialize(1);
        using var losses = new SampleLosses(trainer, s_huber);

        Assert.Equal(trainer.Evaluate(data, default).Loss, losses.Measure(data, default).Average(), 1e-6);
    }

    [Theory]
    [MemberData(nameof(Engines))]
    public void Rows_with_classes_are_refused(IEngine engine)
    {
        var data = Rows(4);
        using var trainer = engine.Open(TestModels.Softmax, data, s_huber);

        Assert.Throws<Diagnostics.DatasetException>(() =>
            trainer.Train(new Dataset("classes", [3], 2, new float[12], new int[4]), 1, default)
        );
    }

    // One row of zeros: the outputs are the biases, and one step of length 1 takes the gradient from them.
    private static void Check(IEngine engine, TrainingSpec training, double loss, float[] gradient)
    {
        var data = new Dataset("row", [1], 2, new float[1], new int[1])
        {
            Measured = new(new double[] { 0.2, 0 }, []) { Labels = [new("a", null, 0, 1), new("b", null, 0, 1)] },
        };
        using var trainer = engine.Open(TestModels.Softmax, data, training);
        var parameters = new float[trainer.Layout.Length];
        var bias = trainer.Layout.Entries.Single(entry => entry.Shape.Count == 1).Offset;
        (parameters[bias], parameters[bias + 1]) = (0.5f, -1);
        trainer.Load(parameters);

        Assert.Equal(loss, trainer.Evaluate(data, default).Loss, 1e-6);
        Assert.Equal(loss, trainer.Train(data, 1, default).Loss, 1e-6);

        var after = trainer.Parameters();
        Assert.Equal(gradient, [0.5f - after[bias], -1 - after[bias + 1]], TestModels.Close(1e-6));
    }

    // Two values of three features each, with noise and in scales of their own.
    private static Dataset Rows(int count)
    {
        var generator = new PortableRandom(11);
        float[] features = [.. Enumerable.Range(0, count * 3).Select(_ => (float)generator.Normal())];
        double[] values =
        [
            .. Enumerable
                .Range(0, count)
                .SelectMany(row =>
                    new[]
                    {
                        300 + (100 * features[row * 3]) + (10 * generator.Normal()),
                        20 + (3 * features[(row * 3) + 1] * features[(row * 3) + 2]),
                    }
                ),
        ];
        return new("rows", [3], 2, features, new int[count])
        {
            Measured = new(values, []) { Labels = [new("power", "W", 300, 100), new("temperature", "°C", 20, 3)] },
        };
    }
}
