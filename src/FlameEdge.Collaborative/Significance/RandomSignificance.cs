using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Scores units at random. It is the baseline that other criteria must beat.</summary>
internal sealed class RandomSignificance(ulong seed) : ISignificance
{
    public string Name => "random";

    public float[][] Score(ISiteModel model, ClassSample sample)
    {
        var random = new PortableRandom(seed, (ulong)sample.Label);
        return
        [
            .. model
                .Layers.SkipLast(1)
                .Select(layer => Enumerable.Range(0, layer.Outputs).Select(_ => (float)random.NextDouble()).ToArray()),
        ];
    }
}
