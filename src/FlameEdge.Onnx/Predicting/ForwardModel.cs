using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Solving;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Makes the ONNX model of a job from its learned values.</summary>
internal static class ForwardModel
{
    /// <summary>Returns the bytes of the model's ONNX file.</summary>
    /// <param name="job">The job, which must name a model.</param>
    /// <param name="model">The job's model, with the local path of its file.</param>
    /// <param name="shape">Shape of a sample.</param>
    /// <param name="classes">Number of classes.</param>
    /// <param name="parameters">The learned values, in the format of <c>model.parameters</c>; null for the initial values.</param>
    /// <exception cref="ModelMismatchException">The model does not exist, or the values belong to another model.</exception>
    /// <exception cref="PayloadException">The values cannot be read.</exception>
    public static byte[] Of(JobSpec job, ModelSpec model, IReadOnlyList<int> shape, int classes, ReadOnlyMemory<byte>? parameters)
    {
        if (model.IsOnlyScored)
        {
            using var file = new ScoredFile(model, shape, classes, job.Training);
            return file.Export();
        }

        if (model.IsTrees)
        {
            var sizes = TreeShape.Of(model, shape, classes);
            var trees = new TreeModel(sizes, parameters is { } grown ? Decoded(grown, sizes.Model) : new float[sizes.Model.Length]);
            trees.Check();
            return TreeGraph.Of(trees, shape).ToByteArray();
        }

        try
        {
            return OfNetwork(job, model, shape, classes, parameters);
        }
        catch (ModelMismatchException) when (parameters is not null && model is { Kind: "onnx", HasFormerTensors: false })
        {
            // An older version may have learned the values, with fewer tensors.
            return OfNetwork(job, model with { HasFormerTensors = true }, shape, classes, parameters);
        }
    }

    private static byte[] OfNetwork(JobSpec job, ModelSpec model, IReadOnlyList<int> shape, int classes, ReadOnlyMemory<byte>? parameters)
    {
        using var trainer = new OnnxEngine().Open(model, shape, classes, job.Training);
        trainer.Initialize(job.Seed);
        if (parameters is { } learned)
        {
            trainer.Load(Decoded(learned, trainer.Layout));
        }

        return trainer is PatchTrainer patches ? patches.Export() : ((OnnxTrainer)trainer).Export();
    }

    private static float[] Decoded(ReadOnlyMemory<byte> parameters, ParameterLayout layout)
    {
        var values = new float[layout.Length];
        UpdateCodec.Plain.Decode(new ReadOnlySequence<byte>(parameters), layout, values);
        return values;
    }
}
