using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Makes the ONNX model of a job from its learned values.</summary>
public static class ForwardModel
{
    /// <summary>The model as a file's content.</summary>
    /// <param name="job">The job; it names a model.</param>
    /// <param name="model">Its model, with the path of its file here.</param>
    /// <param name="shape">Shape of a sample.</param>
    /// <param name="classes">Number of classes.</param>
    /// <param name="parameters">What it learned, as <c>model.parameters</c> holds it; null for its start.</param>
    /// <exception cref="ModelMismatchException">There is no such model, or the values are another's.</exception>
    /// <exception cref="PayloadException">The values cannot be read.</exception>
    public static byte[] Of(JobSpec job, ModelSpec model, IReadOnlyList<int> shape, int classes, ReadOnlyMemory<byte>? parameters)
    {
        if (model.IsTrees)
        {
            var sizes = TreeShape.Of(model, shape, classes);
            var trees = new TreeModel(sizes, parameters is { } grown ? Decoded(grown, sizes.Model) : new float[sizes.Model.Length]);
            trees.Check();
            return TreeGraph.Of(trees, shape).ToByteArray();
        }

        using var trainer = (OnnxTrainer)new OnnxEngine().Open(model, shape, classes, job.Training);
        trainer.Initialize(job.Seed);
        if (parameters is { } learned)
        {
            trainer.Load(Decoded(learned, trainer.Layout));
        }

        return trainer.Export();
    }

    private static float[] Decoded(ReadOnlyMemory<byte> parameters, ParameterLayout layout)
    {
        var values = new float[layout.Length];
        UpdateCodec.Plain.Decode(new ReadOnlySequence<byte>(parameters), layout, values);
        return values;
    }
}
