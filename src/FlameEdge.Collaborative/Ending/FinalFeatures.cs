using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Ending;

/// <summary>The inputs of a computed last layer: the row if the network is dense, then the network's last hidden layer.</summary>
internal sealed class FinalFeatures
{
    /// <param name="network">An own network, or a network with layers. It must not learn while these features are used.</param>
    public FinalFeatures(ISiteModel network)
    {
        Network = network;
        HiddenWidth =
            network is OwnNetwork own ? own.LastHidden.Shape.Aggregate(1, static (product, size) => product * size)
            : network.Layers.Count > 1 ? network.Layers[^1].Inputs
            : 0;

        // The row and the hidden layer say much the same. In separate blocks, the row would outvote the hidden layer.
        var isDense = network.Layers is [{ Convolution: null }, ..];
        var fits = network.FeatureCount + HiddenWidth <= LinearDiscriminants.MaxBlock;
        RowWidth = HiddenWidth == 0 || (isDense && fits) ? network.FeatureCount : 0;
    }

    /// <summary>The network.</summary>
    public ISiteModel Network { get; }

    /// <summary>The number of features that are the row itself: all its values, or none.</summary>
    public int RowWidth { get; }

    /// <summary>The number of features from the last hidden layer.</summary>
    public int HiddenWidth { get; }

    /// <summary>The number of all features.</summary>
    public int Width => RowWidth + HiddenWidth;

    /// <summary>Turns samples [rows, values] into features [rows, width].</summary>
    public float[] Of(ReadOnlyMemory<float> samples)
    {
        var size = Network.FeatureCount;
        var rows = samples.Length / size;
        var features = new float[rows * Width];
        for (var first = 0; first < rows; first += NetworkFront.RowsAtOnce)
        {
            var count = Math.Min(NetworkFront.RowsAtOnce, rows - first);
            var part = samples.Slice(first * size, count * size);
            var hidden = HiddenOf(part);
            for (var row = 0; row < count; row++)
            {
                var target = features.AsSpan((first + row) * Width, Width);
                part.Span.Slice(row * size, RowWidth).CopyTo(target);
                hidden.Slice(row * HiddenWidth, HiddenWidth).CopyTo(target[RowWidth..]);
            }
        }

        return features;
    }

    private ReadOnlySpan<float> HiddenOf(ReadOnlyMemory<float> samples)
    {
        if (HiddenWidth == 0)
        {
            return [];
        }

        var (pass, tap) = Network is OwnNetwork own ? (own.HiddenPass, 0) : (Network, Network.Layers.Count - 2);
        pass.Forward(samples, new float[samples.Length / Network.FeatureCount * Network.ClassCount]);
        return pass.Activation(tap);
    }
}
