using FlameEdge.Onnx.Format;

namespace FlameEdge.Onnx.Graphs;

/// <summary>A trainer that gives its forward model without a copy of the frozen weights. The caller may change the model.</summary>
internal interface IOnnxNetwork
{
    /// <summary>The model with the present parameters.</summary>
    ModelProto Exported();

    /// <summary>The model with these parameters. The trainer keeps its own.</summary>
    ModelProto Exported(ReadOnlySpan<float> values);
}
