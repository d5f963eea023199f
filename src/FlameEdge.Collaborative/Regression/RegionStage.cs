using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Regression;

/// <summary>An active specialist for a region. It gives a score for whether a row is in the region, and the row's value there.</summary>
internal sealed class RegionStage(int region, DenseNetwork network, PacketOrigin origin)
{
    /// <summary>The number of outputs for each row: the score and the value.</summary>
    public const int OutputCount = 2;

    /// <summary>The region that the specialist recognises.</summary>
    public int Region => region;

    /// <summary>The network [features, units…, 2]: score (log-odds) and value.</summary>
    public DenseNetwork Network => network;

    /// <summary>The helper and the model that the specialist came from.</summary>
    public PacketOrigin Origin => origin;

    /// <summary>The absolute error that the specialist has recently saved, as a decaying sum in units of the site's usual error.</summary>
    public double Gain { get; set; }

    /// <summary>Scores and values of samples [rows, features]: [rows, 2].</summary>
    public float[] Outputs(ReadOnlyMemory<float> samples)
    {
        var outputs = new float[samples.Length / network.FeatureCount * 2];
        network.Forward(samples, outputs);
        return outputs;
    }
}
