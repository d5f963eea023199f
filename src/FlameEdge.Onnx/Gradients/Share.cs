using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients;

/// <summary>What one reader of a value adds to its gradient.</summary>
/// <param name="Gradient">Has the shape of the value, or of the part.</param>
/// <param name="Part">Where the gradient lies if it is zero elsewhere; null for the whole value.</param>
internal sealed record Share(Value Gradient, AxisPart? Part = null)
{
    /// <summary>The sum of all shares. Parts that fill an axis are joined, as for the queries, keys and values of attention.</summary>
    public static Value Sum(IReadOnlyList<Share> shares)
    {
        var ordered = shares.OrderBy(static share => share.Part?.Start).ToList();
        var parts = ordered.Select(static share => share.Part).OfType<AxisPart>().ToList();
        var isFilled =
            parts.Count == shares.Count
            && parts is [{ Start: 0 }, ..]
            && parts[^1].End == parts[^1].Sizes[parts[^1].Axis]
            && parts.Zip(parts.Skip(1), static (part, next) => part.Axis == next.Axis && part.End == next.Start).All(static fits => fits);
        return isFilled
            ? shares[0].Gradient.Graph.Concat(parts[0].Axis, [.. ordered.Select(static share => share.Gradient)])
            : shares.Select(static share => share.Whole()).Aggregate(static (left, right) => left + right);
    }

    private Value Whole()
    {
        if (Part is not var (sizes, axis, start, end))
        {
            return Gradient;
        }

        var pads = new long[2 * sizes.Count];
        pads[axis] = start;
        pads[sizes.Count + axis] = sizes[axis] - end;
        return Gradient.Graph.Op("Pad", Gradient, Gradient.Graph.Integers(pads));
    }
}

/// <summary>The places from <paramref name="Start"/> to before <paramref name="End"/> on one axis of a value with these sizes.</summary>
internal sealed record AxisPart(IReadOnlyList<int> Sizes, int Axis, long Start, long End);
