using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Tests.Predicting;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests;

/// <summary>A file with three outputs in a job with two classes.</summary>
public sealed class SpareOutputTests
{
    private static readonly float[] s_rows = [1, 0, 0, 1, 0, 1, 1, 0];

    [Fact]
    public void The_classes_take_the_first_outputs_and_only_those_learn() => ModelBytes.WithFile(ModelBytes.Classifier(), path =>
        {
            using var whole = Open(path, 3);
            using var cut = Open(path, 2);
            var all = LogitsOf(whole, 3);
            Assert.Equal([all[0], all[1], all[3], all[4]], LogitsOf(cut, 2));
            Assert.StartsWith("1 of the network's 3 outputs are spare", cut.Notice, StringComparison.Ordinal);
            Assert.Equal(whole.TapPoints.Select(static tap => tap.Kind), cut.TapPoints.Select(static tap => tap.Kind));

            var data = new Dataset("rows", [4], 2, s_rows, new[] { 1, 0 });
            var before = BiasesOf(cut);
            cut.Train(data, 1, TestContext.Current.CancellationToken);

            Assert.Equal(1, cut.Evaluate(data, TestContext.Current.CancellationToken).Accuracy);
            Assert.Equal([false, false, true], before.Zip(BiasesOf(cut), static (one, other) => one == other));
        });

    [Fact]
    public void The_predictor_has_the_classes_and_the_network_keeps_room_for_a_further_one() =>
        ModelBytes.WithFile(ModelBytes.Classifier(), path =>
        {
            var description = new DataDescription
            {
                Classes = ["ok", "worn"],
                Features = [.. "abcd".Select(static name => new DescribedFeature { Column = $"{name}" })],
            };
            using var learned = new LearnedModel(description, new() { Kind = "onnx", Path = path });
            using var predictor = learned.Open();
            using var network = new InferenceSession(learned.PathOf("model.onnx"));
            using var first = Open(path, 3);

            predictor.Predict(new(2, s_rows, []), out var probabilities);

            var all = LogitsOf(first, 3);
            Assert.Equal(1 / (1 + Math.Exp(all[1] - all[0])), probabilities[0], 5);
            Assert.Equal([-1, 3], network.OutputMetadata.Values.Single().Dimensions);
            File.WriteAllBytes(learned.PathOf("exported.onnx"), learned.Network);
            foreach (var file in new[] { "model.onnx", "exported.onnx" })
            {
                using var further = Open(learned.PathOf(file), 3);
                Assert.Equal(all, LogitsOf(further, 3));
            }
        });

    [Fact]
    public void Measured_values_have_no_spare_outputs() =>
        ModelBytes.WithFile(ModelBytes.Classifier(), path =>
            Assert.Throws<Diagnostics.ModelMismatchException>(() =>
                new OnnxEngine().Open(new() { Kind = "onnx", Path = path }, [4], 2, new() { PredictsNumbers = true })
            )
        );

    private static OnnxTrainer Open(string path, int classes)
    {
        var training = new TrainingSpec { LearningRate = 0.5, Epochs = 50 };
        var trainer = (OnnxTrainer)new OnnxEngine().Open(new() { Kind = "onnx", Path = path }, [4], classes, training);
        trainer.Initialize(1);
        return trainer;
    }

    private static float[] LogitsOf(OnnxTrainer trainer, int classes)
    {
        using var pass = trainer.OpenPass([]);
        var logits = new float[2 * classes];
        pass.Forward(s_rows, logits);
        return logits;
    }

    private static float[] BiasesOf(OnnxTrainer trainer)
    {
        var values = new float[trainer.Layout.Length];
        trainer.Save(values);
        return values[^3..];
    }
}
