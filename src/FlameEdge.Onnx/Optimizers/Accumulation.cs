using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>Merges additions into a matrix product if possible.</summary>
internal static class Accumulation
{
    /// <summary>
    /// Returns <paramref name="value"/> + factor × <paramref name="input"/>, which is a graph input of the same shape. If the value comes
    /// from a Gemm that no other node reads, that Gemm does the addition.
    /// </summary>
    public static Value PlusMultiple(this Value value, float factor, Value input)
    {
        var graph = value.Graph;
        if (graph.MakerOf(value) is not { OpType: "Gemm", Input.Count: 2 } product || graph.IsRead(value))
        {
            return value + (factor * input);
        }

        product.Input.Add(input.Name);
        product.Attribute.Add(Attributes.Of("beta", factor));
        return value;
    }
}
