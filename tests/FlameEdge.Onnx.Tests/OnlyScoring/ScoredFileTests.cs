using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Testing;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests.OnlyScoring;

/// <summary>Files without weights, which give the probabilities 0.2 and 0.8 for the row [0, ln 4] in the ways of exporters.</summary>
public sealed class ScoredFileTests
{
    [Theory]
    [InlineData("logits")]
    [InlineData("softmax")]
    [InlineData("shares")]
    [InlineData("sigmoid")]
    [InlineData("sigmoid without an axis")]
    public void Each_kind_of_output_keeps_its_probabilities(string head)
    {
        using var file = Open(head);
        int[] labels = [1];
        var score = file.Evaluate(new Dataset("rows", [2], 2, new[] { 0, MathF.Log(4) }, labels), CancellationToken.None);

        Assert.Equal(1, score.Accuracy);
        Assert.Equal(-Math.Log(0.8), score.Loss, 1e-6);
    }

    [Theory]
    [InlineData("one row")]
    [InlineData("label")]
    public void A_file_without_scores_for_each_row_is_refused(string head) =>
        Assert.Contains("must give float32", Assert.Throws<ModelMismatchException>(() => Open(head)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_disposed_file_scores_nothing()
    {
        var file = Open("logits");
        var rows = new Dataset("rows", [2], 2, new float[2], new int[1]);

        file.Dispose();
        file.Dispose();

        Assert.Throws<ObjectDisposedException>(() => file.Evaluate(rows, CancellationToken.None));
    }

    private static ScoredFile Open(string head)
    {
        var graph = new GraphProto { Name = "made" };
        var writer = new GraphWriter(graph);
        var input = writer.Input("x", TensorProto.Types.DataType.Float, ["N", 2]);

        // The runtime infers no sizes behind the scaler of scikit-learn.
        var rows = writer.Op("Scaler", [input], Attributes.OfFloats("offset", [0]), Attributes.OfFloats("scale", [1]));
        graph.Node[^1].Domain = "ai.onnx.ml";
        var output = head switch
        {
            "softmax" => writer.Op("Softmax", rows),
            "shares" => rows.Exp() / rows.Exp().Sum([1], keep: true),
            "sigmoid" => writer.Op("Sigmoid", rows.Slice(1, 1, 2)),
            "sigmoid without an axis" => writer.Op("Sigmoid", rows.At(1, 1)),
            "one row" => rows.Reshape(1, 2),
            "label" => writer.Op("ArgMax", [rows], Attributes.Of("axis", 1)),
            _ => rows,
        };
        graph.Output.Add(new ValueInfoProto { Name = output.Name });
        var model = new ModelProto { IrVersion = 8, Graph = graph };
        model.OpsetImport.Add(new OperatorSetIdProto { Version = 17 });
        model.OpsetImport.Add(new OperatorSetIdProto { Domain = "ai.onnx.ml", Version = 1 });
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["net.onnx"], model.ToByteArray());
        return new(new() { Kind = "onnx", Path = folder["net.onnx"] }, [2], 2, new());
    }
}
