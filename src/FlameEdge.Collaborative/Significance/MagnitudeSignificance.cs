using FlameEdge.Collaborative.Networks;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Scores a unit by the norm of its input weights. It ignores class and data, and serves as a baseline.</summary>
internal sealed class MagnitudeSignificance : ISignificance
{
    public string Name => "magnitude";

    public float[][] Score(ISiteModel model, ClassSample sample)
    {
        var scores = new float[model.Layers.Count - 1][];
        for (var layer = 0; layer < scores.Length; layer++)
        {
            scores[layer] = new float[model.Layers[layer].Outputs];
            for (var unit = 0; unit < scores[layer].Length; unit++)
            {
                scores[layer][unit] = PortableSums.Norm(model.Layers[layer].Row(model.Parameters, unit));
            }
        }

        return scores;
    }
}
