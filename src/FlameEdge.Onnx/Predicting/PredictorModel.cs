using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Makes <c>predictor.onnx</c> and <c>model.onnx</c> from a learned network.</summary>
public static class PredictorModel
{
    /// <summary>Builds <c>predictor.onnx</c>, which takes rows as they are measured and returns logits and probabilities.</summary>
    /// <param name="network">A forward model as this engine exports it.</param>
    /// <param name="description">Classes, columns and preprocessing of the job's data.</param>
    /// <param name="loss">The job's loss; it decides how outputs become probabilities.</param>
    /// <param name="origin">The job and run that produced the model.</param>
    /// <exception cref="ModelMismatchException">The network's input does not match the rows of the description.</exception>
    public static byte[] Of(ReadOnlySpan<byte> network, DataDescription description, LossKind loss, ModelOrigin origin)
    {
        var predictor = PredictorGraph.Of(ModelProto.Parser.ParseFrom(network), description, loss, origin.Limit);
        ModelMetadata.Write(predictor, description, origin, ModelMetadata.Measured);
        return predictor.ToByteArray();
    }

    /// <summary>Builds <c>model.onnx</c>, which is the bare network with metadata that describe the rows it expects.</summary>
    public static byte[] Describe(ReadOnlySpan<byte> network, DataDescription description, ModelOrigin origin)
    {
        var described = ModelProto.Parser.ParseFrom(network);
        ModelMetadata.Write(described, description, origin, ModelMetadata.Prepared);
        return described.ToByteArray();
    }
}
