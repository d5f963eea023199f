using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Solving;
using FlameEdge.Onnx.Training;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;
using ModelMetadata = FlameEdge.Onnx.Predicting.ModelMetadata;

namespace FlameEdge.Onnx;

/// <summary>Trains and scores models with ONNX Runtime.</summary>
/// <remarks>The engine is stateless and thread-safe. The trainers that it opens have state and are not thread-safe.</remarks>
public sealed class OnnxEngine : IEngine, IModelInputs
{
    /// <inheritdoc/>
    public string Name => "onnx";

    /// <inheritdoc/>
    public string Version
    {
        get
        {
            WindowsRuntime.Start();
            return OrtEnv.Instance().GetVersionString();
        }
    }

    /// <inheritdoc/>
    public string PackageVersion => typeof(OrtEnv).Assembly.GetName().Version?.ToString(3) ?? "unknown";

    /// <inheritdoc/>
    public bool PredictsNumbers => true;

    /// <inheritdoc/>
    public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training)
    {
        WindowsRuntime.Start();
        if (model.IsOnlyScored)
        {
            return new ScoredFile(model, sampleShape, classCount, training);
        }

        try
        {
            return model.IsSolved && training.Predicts == PredictionKind.Input
                ? new PatchTrainer(model, sampleShape, training)
                : new OnnxTrainer(ClassifierModels.Of(model, sampleShape, classCount, training.Predicts), classCount, training);
        }
        catch (ModelMismatchException refusal)
            when (ModelMetadata.DescriptionOf(model) is { IsPredictor: true }
                && !refusal.Message.EndsWith(PatchNetwork.Remedy, StringComparison.Ordinal)
            )
        {
            throw new ModelMismatchException(
                $"{refusal.Message}. This file is a predictor: to train a network further, name the model.onnx beside it",
                refusal.InnerException ?? refusal
            );
        }
    }

    /// <inheritdoc/>
    IReadOnlyList<int>? IModelInputs.SampleOf(ModelSpec model) => SampleLayout.StatedBy(model);

    /// <inheritdoc/>
    DescribedFile? IModelInputs.DescriptionOf(ModelSpec model) => ModelMetadata.DescriptionOf(model);

    /// <inheritdoc/>
    /// <remarks>Other operators may turn NaN into a number without a meaning, as Relu and ArgMax do.</remarks>
    bool IModelInputs.KnowsGaps(ModelSpec model) =>
        model is { Kind: "onnx", Path: { } path }
        && ModelFile
            .Read(model.Folder, path)
            .Graph.Node.Any(static node =>
                node.OpType is "Imputer" or "IsNaN" || node.OpType.StartsWith("TreeEnsemble", StringComparison.Ordinal)
            );

    /// <inheritdoc/>
    OutputNames? IModelInputs.OutputsOf(ModelSpec model)
    {
        try
        {
            return
                model is { Kind: "onnx", Path: { } path } && FileLabel.Of(ModelFile.Read(model.Folder, path).Graph)?.Classes is { } classes
                ? new(classes)
                : null;
        }
        catch (ModelMismatchException)
        {
            // The worker that opens the model reports the fault.
            return null;
        }
    }
}
