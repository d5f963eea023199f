using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Networks;

/// <summary>Recognises an own network that has only dense and ReLU layers. A site treats it as an <c>mlp</c>.</summary>
internal static class DenseFile
{
    private const int TriedRows = 8;
    private const double Tolerance = 1e-4;

    /// <summary>A dense network with the trainer's parameters, if it gives the same logits; otherwise null.</summary>
    public static DenseNetwork? Of(ITrainer trainer, int featureCount, int classCount, float weightDecay)
    {
        var layers = trainer.Layout.Entries.Chunk(2).ToList();
        int[] widths = [featureCount, .. layers.Select(static layer => layer[^1].Length)];
        if (trainer is not IGradientSource source || widths[^1] != classCount || !layers.Index().All(IsLayer))
        {
            return null;
        }

        var parameters = new float[trainer.Layout.Length];
        trainer.Save(parameters);
        var random = new PortableRandom(0);
        float[] rows = [.. Enumerable.Range(0, TriedRows * featureCount).Select(_ => (float)random.Normal())];
        var logits = new float[TriedRows * classCount];
        using var pass = source.OpenPass([]);
        pass.Forward(rows, logits);
        var network = new DenseNetwork(widths) { WeightDecay = weightDecay };
        return Agrees(parameters) || Agrees(Transposed(parameters, network.Layers)) ? network : null;

        bool IsLayer((int Index, ParameterEntry[] Tensors) layer) =>
            layer.Tensors is [{ Shape.Count: 2 } weights, { Shape.Count: 1 }]
            && weights.Length == (long)widths[layer.Index] * widths[layer.Index + 1];

        bool Agrees(float[] tried)
        {
            var own = new float[logits.Length];
            network.Load(tried);
            network.Forward(rows, own);
            return own.Zip(logits).All(static pair => Math.Abs(pair.First - pair.Second) <= Tolerance * (1 + Math.Abs(pair.Second)));
        }
    }

    // Keras stores weights as [inputs, units].
    private static float[] Transposed(float[] parameters, IReadOnlyList<UnitLayer> layers)
    {
        float[] turned = [.. parameters];
        foreach (var layer in layers)
        {
            for (var at = 0; at < layer.Inputs * layer.Outputs; at++)
            {
                turned[layer.Offset + at] = parameters[layer.Offset + (at % layer.Inputs * layer.Outputs) + (at / layer.Inputs)];
            }
        }

        return turned;
    }
}
