using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests;

public class SharedWeightsTests
{
    [Fact]
    public void Models_share_a_tensor_only_if_its_values_are_equal()
    {
        var first = Opened([1, 2]);

        Assert.Same(first, Opened([1, 2]));
        Assert.NotEqual(first, Opened([1, 3]));
    }

    private static ByteString Opened(ReadOnlySpan<float> values)
    {
        var graph = new GraphProto { Initializer = { Tensors.Of(nameof(SharedWeightsTests), [2], values) } };
        SharedWeights.Share(graph);
        return graph.Initializer[0].RawData;
    }
}
