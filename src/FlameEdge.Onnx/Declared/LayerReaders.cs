using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Declared;

/// <summary>The places where one layer reads a stored tensor.</summary>
/// <param name="Module">The layer's name in the exporting program; null if the file has none, empty for the model itself.</param>
/// <param name="Readers">The nodes, each with the index of the input that reads the tensor.</param>
internal sealed record LayerReaders(string? Module, IReadOnlyList<(NodeProto Node, int Index)> Readers)
{
    /// <summary>True if the only reader is an Identity, with which PyTorch's older exporter keeps the name of a merged tensor.</summary>
    public bool IsAlias => Readers is [{ Node.OpType: "Identity" }];
}
