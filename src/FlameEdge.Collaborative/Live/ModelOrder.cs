using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Reorders the outputs of a neighbour's model to match this site. Two sites may have named their spare outputs in different orders.
/// </summary>
internal static class ModelOrder
{
    /// <summary>
    /// Returns the model with its last layer in the order of these labels, or null if it is from another job. A class that the model lacks
    /// gets one of its spare outputs.
    /// </summary>
    /// <param name="model">The neighbour's model.</param>
    /// <param name="labels">This site's label ids.</param>
    /// <param name="common">The number of leading labels that all sites share.</param>
    public static ModelPacket? Of(ModelPacket model, IReadOnlyList<ulong> labels, int common)
    {
        if (model.LabelIds.Count != labels.Count || !labels.Take(common).All(model.LabelIds.Contains))
        {
            return null;
        }

        if (model.LabelIds.SequenceEqual(labels))
        {
            return model;
        }

        ulong[] theirs = [.. model.LabelIds];
        var free = new Queue<int>(Enumerable.Range(0, theirs.Length).Where(at => !labels.Contains(theirs[at])));
        int[] from = [.. labels.Select(label => Array.IndexOf(theirs, label) is >= 0 and var at ? at : free.Dequeue())];
        var last = model.Layers[^1];
        var ordered = last with
        {
            Scales = Array.ConvertAll(from, unit => last.Scales[unit]),
            Biases = Array.ConvertAll(from, unit => last.Biases[unit]),
            Weights = [.. from.SelectMany(unit => last.Weights.AsSpan(unit * last.Inputs, last.Inputs).ToArray())],
        };
        return model with { LabelIds = [.. labels], Layers = [.. model.Layers.SkipLast(1), ordered] };
    }
}
