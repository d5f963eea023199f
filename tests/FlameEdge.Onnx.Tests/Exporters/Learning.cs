using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Trains a file as a job would.</summary>
internal static class Learning
{
    public static readonly Dataset Rows = TestModels.Clusters(50, 3, seed: 3, shape: 4);
    private static readonly TrainingSpec s_training = new()
    {
        Epochs = 3,
        BatchSize = 16,
        LearningRate = 0.05,
        Momentum = 0.9,
    };

    /// <summary>The names of the tensors that <paramref name="model"/> learns, and their values after some steps.</summary>
    public static (string[] Names, float[] Values) Of(ModelProto model, Dataset? data = null, params string[] freeze)
    {
        (string[], float[]) learned = ([], []);
        ModelBytes.WithFile(model, path => learned = Of(path, data ?? Rows, freeze));
        return learned;
    }

    private static (string[] Names, float[] Values) Of(string path, Dataset data, string[] freeze)
    {
        using var trainer = Trainers.Open(
            new ModelSpec
            {
                Kind = "onnx",
                Path = path,
                Freeze = freeze,
            },
            data,
            s_training
        );
        trainer.Initialize(1);
        trainer.Train(data, 1, TestContext.Current.CancellationToken);
        return ([.. trainer.Layout.Entries.Select(entry => entry.Name)], trainer.Parameters());
    }
}
