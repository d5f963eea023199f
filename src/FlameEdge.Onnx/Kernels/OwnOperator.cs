using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Computes one node. A training session calls it from one thread at a time, and a predictor from many.</summary>
internal delegate void Kernel(KernelCall call);

/// <summary>An operator for which ONNX Runtime has no fast form. All its inputs and outputs are float32.</summary>
/// <param name="Name">Its name in the domain <see cref="OwnOperators.Domain"/>.</param>
/// <param name="Inputs">The number of its inputs.</param>
/// <param name="Outputs">The number of its outputs.</param>
/// <param name="Open">Creates the kernel of a node, from the runtime's handle of that node.</param>
internal sealed record OwnOperator(string Name, int Inputs, int Outputs, Func<nint, Kernel> Open)
{
    /// <summary>Appends a node of this operator.</summary>
    public Value[] Append(ReadOnlySpan<Value> inputs, params ReadOnlySpan<AttributeProto> attributes)
    {
        var graph = inputs[0].Graph;
        var outputs = graph.Op(Name, Outputs, inputs, attributes);
        graph.MakerOf(outputs[0])!.Domain = OwnOperators.Domain; // The node was just appended.
        return outputs;
    }

    /// <summary>Makes a node of the forward pass a node of this operator. Its inputs and outputs stay.</summary>
    public void Replace(NodeProto node, params AttributeProto[] attributes)
    {
        node.OpType = Name;
        node.Domain = OwnOperators.Domain;
        node.Attribute.Clear();
        node.Attribute.Add(attributes);
    }

    /// <summary>True for a node of this operator.</summary>
    public bool Is(NodeProto node) => node.OpType == Name && node.Domain == OwnOperators.Domain;
}
