using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Ending;

/// <summary>What a site answers with after its last batch, before any help. Not thread-safe.</summary>
/// <param name="Features">Taken from the network that has learned without help.</param>
/// <param name="Layer">The computed last layer; null if the network keeps the last layer that it has learned.</param>
internal sealed record FinalModel(FinalFeatures Features, DenseNetwork? Layer)
{
    /// <summary>Computes the last layer for a network.</summary>
    public static FinalModel Of(ISiteModel network, ExampleStore stored)
    {
        var features = new FinalFeatures(network);
        return new(features, ComputedLayer.Of(features, stored));
    }

    /// <summary>Returns the logits [rows, classes] of samples [rows, values].</summary>
    public float[] Predict(ReadOnlyMemory<float> samples)
    {
        var network = Features.Network;
        var logits = new float[samples.Length / network.FeatureCount * network.ClassCount];
        (Layer ?? network).Forward(Layer is null ? samples : Features.Of(samples), logits);
        return logits;
    }
}
