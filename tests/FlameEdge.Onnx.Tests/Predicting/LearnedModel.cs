using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>A network with drawn values, as a run leaves it, and the files made of it.</summary>
internal sealed class LearnedModel : IDisposable
{
    public static readonly ModelOrigin Origin = new("presses", 7, "0af3");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("flame-edge-predictor-");

    public LearnedModel(
        DataDescription description,
        ModelSpec? model = null,
        TrainingSpec? training = null,
        IReadOnlyList<int>? shape = null
    )
    {
        var spec = model
            ?? new ModelSpec
            {
                Kind = "mlp",
                Hidden = [6],
                Activation = "tanh",
            };
        training ??= new TrainingSpec();
        using var trainer = (OnnxTrainer)
            new OnnxEngine().Open(spec, shape ?? description.Shape ?? [description.Width], description.Count, training);
        trainer.Initialize(3);
        Network = trainer.Export();
        File.WriteAllBytes(PathOf("model.onnx"), PredictorModel.Describe(Network, description, Origin));
        File.WriteAllBytes(PathOf("predictor.onnx"), PredictorModel.Of(Network, description, training.Loss, Origin));
    }

    /// <summary>The bare network.</summary>
    public byte[] Network { get; }

    public string PathOf(string file) => Path.Combine(_folder.FullName, file);

    public Predictor Open() => Predictor.Open(PathOf("predictor.onnx"));

    /// <summary>What the bare network says of rows that were prepared elsewhere.</summary>
    public float[] Logits(float[] prepared, params long[] shape) =>
        Run("model.onnx", "logits", new() { ["input"] = OrtValue.CreateTensorValueFromMemory(prepared, shape) });

    /// <summary>An output of a file, as any program with ONNX Runtime gets it.</summary>
    public float[] Run(string file, string output, Dictionary<string, OrtValue> inputs)
    {
        using var session = new InferenceSession(PathOf(file));
        using var options = new RunOptions();
        using var outputs = session.Run(options, inputs, [output]);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
