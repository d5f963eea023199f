using FlameEdge.Data.Samples;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Tests.Predicting;

public class TextureGraphTests
{
    [Theory]
    [InlineData(3, 72, 96)]
    [InlineData(1, 28, 28)]
    [InlineData(3, 17, 35)]
    [InlineData(1, 5, 9)]
    [InlineData(3, 1, 6)]
    [InlineData(1, 1, 1)]
    public void The_graph_computes_the_features_that_the_model_has_learned_from(int channels, int height, int width)
    {
        var pixels = new byte[2 * channels * height * width];
        new Random(height).NextBytes(pixels);

        var found = Run(pixels, [channels, height, width]);

        var wanted = pixels
            .Chunk(pixels.Length / 2)
            .SelectMany(picture => TextureFeatures.Of(picture, [channels, height, width]))
            .ToArray();
        Assert.Equal(2 * Texture.Count, found.Length);
        Assert.All(found, (value, at) => Assert.Equal(wanted[at], value, 1e-3 + (1e-4 * Math.Abs(wanted[at]))));
    }

    [Fact]
    public void A_ramp_has_the_features_that_their_names_say()
    {
        byte[] ramp = [.. Enumerable.Range(0, 16 * 16).Select(static at => (byte)(at % 16))];

        var features = Texture.Names.Zip(TextureFeatures.Of(ramp, [1, 16, 16])).ToDictionary(StringComparer.Ordinal);

        // Brightness is the sum of three channels, and each scale sums four pixels.
        Assert.Equal(Texture.Count, features.Count);
        Assert.Equal(45, features["brightness (percentile 100)"]);
        Assert.Equal(3 * Math.Sqrt(255 / 12.0), features["brightness (deviation)"], 1e-4);
        Assert.Equal(
            (3, 0),
            (features["vertical edges of size 1 (percentile 50)"], features["horizontal edges of size 1 (percentile 100)"])
        );
        Assert.Equal(24, features["vertical edges of size 2 (percentile 0)"]);
        Assert.Equal((-72, 72), (features["brightness (row 2, column 1)"], features["brightness (row 2, column 4)"]));
    }

    private static float[] Run(byte[] pixels, int[] shape)
    {
        var network = new ModelProto
        {
            IrVersion = 8,
            Graph = new() { Name = "copy" },
            OpsetImport = { new OperatorSetIdProto { Version = 17 } },
        };
        var writer = new GraphWriter(network.Graph);
        var copy = writer.Op("Identity", writer.Input("input", DataType.Float, ["N", Texture.Count]));
        network.Graph.Output.Add(GraphWriter.ValueInfo(copy.Name, DataType.Float, ["N", Texture.Count]));
        var whole = TextureGraph
            .Before(
                network,
                new()
                {
                    Classes = ["a"],
                    Format = "images",
                    Shape = shape,
                    IsTexture = true,
                }
            )
            .Network;
        using var session = new InferenceSession(whole.ToByteArray());
        using var input = OrtValue.CreateTensorValueFromMemory(
            Array.ConvertAll(pixels, static level => level / 255f),
            [2, shape[0], shape[1], shape[2]]
        );
        using var options = new RunOptions();
        using var outputs = session.Run(options, ["input"], [input], [copy.Name]);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }
}
