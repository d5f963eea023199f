using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>A score that names a borrowed class above a limit (our design). Not thread-safe.</summary>
/// <param name="Network">Takes a specialist's inputs. Its least output is the score.</param>
/// <param name="Limit">A score of at least 0, which about a hundredth of the stored rows of any other class may exceed.</param>
internal sealed record LimitedScore(DenseNetwork Network, float Limit)
{
    private const double ShareBelow = 0.99;

    /// <summary>Sets the limit. Returns null if a score is not finite.</summary>
    /// <param name="network">The score.</param>
    /// <param name="others">For each other class with stored rows, the specialist's inputs for them.</param>
    /// <param name="least">The lowest limit.</param>
    public static LimitedScore? Of(DenseNetwork network, IEnumerable<float[]> others, float least)
    {
        var limit = least;
        foreach (var inputs in others)
        {
            float[] scores = [.. new LimitedScore(network, 0).Leads(inputs).Order()];
            if (!TensorPrimitives.IsFiniteAll<float>(scores))
            {
                return null;
            }

            var place = ShareBelow * (scores.Length - 1);
            limit = Math.Max(limit, float.Lerp(scores[(int)place], scores[(int)Math.Ceiling(place)], (float)(place % 1)));
        }

        return new(network, limit);
    }

    /// <summary>The score minus the limit [rows], for a specialist's inputs [rows, inputs].</summary>
    public float[] Leads(ReadOnlyMemory<float> inputs)
    {
        var outputs = new float[inputs.Length / Network.FeatureCount * Network.ClassCount];
        Network.Forward(inputs, outputs);
        return [.. outputs.Chunk(Network.ClassCount).Select(row => TensorPrimitives.Min<float>(row) - Limit)];
    }
}
