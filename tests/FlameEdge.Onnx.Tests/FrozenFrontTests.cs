using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Frozen;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Losses;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Onnx.Training;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests;

/// <summary>A frozen layer, a step that a test chooses, and a layer that learns.</summary>
public class FrozenFrontTests
{
    private const int Width = 64;
    private static readonly Dataset s_data = TestModels.Clusters(70, 3, seed: 3, shape: 4);
    private static readonly TrainingSpec s_training = new()
    {
        BatchSize = 16,
        Epochs = 3,
        LearningRate = 0.01,
    };
    private int _reads;

    [Theory]
    [InlineData("plain", 1)]
    [InlineData("residual", 1)]
    [InlineData("noise behind", 1)]
    [InlineData("noise before", 4)]
    [InlineData("mean of the batch", 4)]
    public void Rows_pass_frozen_layers_once_unless_these_depend_on_the_batch_and_the_result_is_that_of_the_whole(string kind, int passes)
    {
        var model = ModelOf(kind);
        var rows = Counted(s_data.Labels);
        using var trainer = new OnnxTrainer(model, 3, s_training);
        var learned = new float[trainer.Layout.Length];
        trainer.Initialize(0);

        trainer.Train(rows, 1, TestContext.Current.CancellationToken);
        trainer.Evaluate(rows, TestContext.Current.CancellationToken);

        trainer.Save(learned);
        Assert.Equal(passes * rows.Count, _reads);
        Assert.Equal(LearnedWhole(model), learned, static (one, other) => Math.Abs(one - other) < 1e-5);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 16)]
    public void Above_the_bound_of_memory_each_step_computes_its_rows_again(int rowsAbove, int readAgain)
    {
        var rows = Counted(new int[(FrozenFront.MaxBytes / Width / sizeof(float)) + rowsAbove]);
        using var trainer = new OnnxTrainer(ModelOf("plain"), 3, s_training with { Steps = 1 });
        trainer.Train(rows, 1, TestContext.Current.CancellationToken);
        var first = _reads;

        trainer.Train(rows, 1, TestContext.Current.CancellationToken);

        Assert.InRange(first, 16, 16 * 32);
        Assert.Equal(readAgain, _reads - first);
    }

    private static ClassifierModel ModelOf(string kind)
    {
        var file = ModelBytes.Of(["N", 4], (writer, samples) =>
        {
            Value Noisy(Value value) => value * writer.Op("RandomUniformLike", value);
            var hidden = (kind == "noise before" ? Noisy(samples) : samples).MatMul(ModelBytes.Weight(writer, 4, Width));
            hidden = kind switch
            {
                "residual" => hidden + writer.Op("Relu", hidden),
                "noise behind" => Noisy(hidden),
                "mean of the batch" => hidden - writer.Op("ReduceMean", [hidden], Attributes.Of("axes", new long[] { 0 })),
                _ => writer.Op("Relu", hidden),
            };
            return hidden.MatMul(ModelBytes.Weight(writer, Width, 3));
        });
        ClassifierModel? model = null;
        ModelBytes.WithFile(file, path => model = FileModel.Open(
                new()
                {
                    Kind = "onnx",
                    Path = path,
                    TrainLast = 1,
                },
                [4],
                3,
                PredictionKind.Class
            ));
        return Assert.IsType<ClassifierModel>(model);
    }

    private static float[] LearnedWhole(ClassifierModel model)
    {
        var graph = new TrainingGraph(
            model.Graph,
            model.Trainables,
            JobLoss.Of(s_training, model.Logits, "labels"),
            StepRule.Of(s_training)
        );
        using var state = new StateBuffers(graph.ToLayout(), graph.Rule);
        using var whole = new LocalTraining(model, s_training, graph, state);
        model.Start(0, state.Layout, state.Parameters);
        whole.Run(s_data, 1, TestContext.Current.CancellationToken);
        return state.Parameters.ToArray();
    }

    private Dataset Counted(ReadOnlyMemory<int> labels) =>
        new(
            "counted",
            [4],
            3,
            (row, features) =>
            {
                _reads++;
                s_data.CopyRow(row % s_data.Count, features);
            },
            labels
        );
}
