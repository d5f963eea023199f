using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Writes a trainer's <c>model.onnx</c> and <c>predictor.onnx</c> to streams. Both share one copy of the weights.</summary>
internal sealed record ModelWriters(Action<Stream> Network, Action<Stream> Predictor)
{
    /// <summary>Takes the trainer's present parameters. Returns null if its network does not take the described rows.</summary>
    public static ModelWriters? Of(IOnnxNetwork trainer, DataDescription description, LossKind loss, ModelOrigin origin)
    {
        var network = trainer.Exported();
        try
        {
            var described = PredictorModel.Described(network.Clone(), description, origin);
            var predictor = PredictorModel.Predicting(network, description, loss, origin);
            return new(stream => described.WriteTo(stream), stream => predictor.WriteTo(stream));
        }
        catch (Exception error) when (error is ModelMismatchException or PayloadException)
        {
            return null;
        }
    }
}
