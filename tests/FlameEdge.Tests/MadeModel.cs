using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>A model with drawn weights, whose prediction changes with every input. It predicts rows and files.</summary>
internal sealed class MadeModel : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public MadeModel(DataDescription description)
    {
        var training = new TrainingSpec();
        var spec = new ModelSpec
        {
            Kind = "mlp",
            Hidden = [6],
            Activation = "tanh",
        };
        using var trainer = (OnnxTrainer)new OnnxEngine().Open(spec, [description.Width], description.Count, training);
        trainer.Initialize(3);
        trainer.Export(_folder["model.onnx"]);
        var network = File.ReadAllBytes(_folder["model.onnx"]);
        Model = FlameEdgeModel.Of(
            PredictorModel.Of(network, description, training.Loss, new("made", 1, "0af3")),
            "the model",
            version: null,
            []
        );
    }

    public FlameEdgeModel Model { get; }

    /// <summary>The outputs for a row.</summary>
    public double[] OfRow(params (string Column, object? Value)[] row) =>
        OutputsOf(Model.Predict(row.ToDictionary(StringComparer.Ordinal)));

    /// <summary>The outputs for a CSV file with one row.</summary>
    public async Task<double[]> OfFileAsync(params (string Column, string Cell)[] row)
    {
        // The further column keeps a row of missing values from being a blank line.
        string[] lines =
        [
            string.Join(';', row.Select(static cell => cell.Column).Append("batch")),
            string.Join(';', row.Select(static cell => $"\"{cell.Cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\"").Append("7")),
        ];
        var token = TestContext.Current.CancellationToken;
        await File.WriteAllLinesAsync(_folder["row.csv"], lines, token);
        return OutputsOf(await Model.PredictAsync(_folder["row.csv"], token).SingleAsync(token));
    }

    public void Dispose()
    {
        Model.Dispose();
        _folder.Dispose();
    }

    private static double[] OutputsOf(Prediction found) => [.. found.Probabilities, .. found.Values.Values];
}
