using FlameEdge.Collaborative;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting.Sites;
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
    public static byte[] Of(ReadOnlySpan<byte> network, DataDescription description, LossKind loss, ModelOrigin origin) =>
        Predicting(ModelProto.Parser.ParseFrom(network), description, loss, origin).ToByteArray();

    /// <summary>Builds the same file from a trainer's network with these values, and copies them only twice.</summary>
    internal static byte[] Of(
        IOnnxNetwork trainer,
        ReadOnlySpan<float> values,
        DataDescription description,
        LossKind loss,
        ModelOrigin origin
    ) => Predicting(trainer.Exported(values), description, loss, origin).ToByteArray();

    /// <summary>Builds <c>predictor.onnx</c> without a copy of the weights. It changes the network.</summary>
    internal static ModelProto Predicting(ModelProto network, DataDescription description, LossKind loss, ModelOrigin origin)
    {
        var (whole, input) = TextureGraph.Before(network, description);
        var predictor = PredictorGraph.Of(whole, input, loss, origin.Limit);
        ModelMetadata.Write(predictor, input, origin, ModelMetadata.Measured);
        return predictor;
    }

    /// <summary>Builds a <c>predictor.onnx</c> that answers as <see cref="Site.Predict"/> does now, with all borrowed help.</summary>
    /// <param name="site">A site that your own code runs. It must not learn during the call.</param>
    /// <param name="description">Classes, columns and preprocessing of the site's rows.</param>
    /// <param name="origin">The job and run that produced the model.</param>
    /// <exception cref="ModelMismatchException">
    /// The description does not match the site, or an engine other than ONNX Runtime runs the site's network or backbone.
    /// </exception>
    public static byte[] OfSite(Site site, DataDescription description, ModelOrigin origin) =>
        description.Count == site.Setup.Classes.Count
            ? Of(SiteGraph.Of(site, site.Setup.SampleShape, reopen: null), description, LossKind.CrossEntropy, origin)
            : throw new ModelMismatchException(
                $"{site.Name} has {site.Setup.Classes.Count} classes, but the description has {description.Count}; name the site's classes"
            );

    /// <summary>Builds <c>model.onnx</c>, which is the bare network with metadata that describe the rows it expects.</summary>
    public static byte[] Describe(ReadOnlySpan<byte> network, DataDescription description, ModelOrigin origin) =>
        Described(ModelProto.Parser.ParseFrom(network), description, origin).ToByteArray();

    /// <summary>Builds <c>model.onnx</c> without a copy of the weights. It changes the network.</summary>
    internal static ModelProto Described(ModelProto network, DataDescription description, ModelOrigin origin)
    {
        var (described, input) = TextureGraph.Before(network, description);
        SpareOutputs.Show(described.Graph);
        ModelMetadata.Write(described, input, origin, ModelMetadata.Prepared);
        return described;
    }
}
