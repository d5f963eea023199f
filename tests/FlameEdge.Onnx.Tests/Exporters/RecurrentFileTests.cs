using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Files with an LSTM. The oracle tests check its gradients.</summary>
public class RecurrentFileTests
{
    private const int Head = (5 * 3) + 3;

    [Fact]
    public void The_cell_learns_and_the_exported_model_has_the_original_node() => ModelBytes.WithFile(Network(), path =>
        {
            using var trainer = Trainers.Open(new() { Kind = "onnx", Path = path }, Learning.Rows);
            trainer.Initialize(1);
            var before = trainer.Parameters();

            trainer.Train(Learning.Rows, 1, TestContext.Current.CancellationToken);

            Assert.Null(trainer.Notice);
            Assert.Equal(20 + 100 + Head, trainer.Layout.Length);
            Assert.All(before.Zip(trainer.Parameters()), pair => Assert.NotEqual(pair.First, pair.Second));
            Assert.Equal(
                Network().Graph.Node.Select(node => node.OpType),
                ModelProto.Parser.ParseFrom(trainer.Export()).Graph.Node.Select(node => node.OpType)
            );
        });

    [Fact]
    public void A_cell_without_a_gradient_keeps_its_weights_and_is_named() =>
        ModelBytes.WithFile(Network(Attributes.Of("clip", 1f)), path =>
        {
            using var trainer = Trainers.Open(new() { Kind = "onnx", Path = path }, Learning.Rows);

            Assert.Equal(Head, trainer.Layout.Length);
            Assert.Equal(
                "model.onnx: LSTM 'LSTM' cannot be trained and keeps its stored weights; only the other layers learn",
                trainer.Notice
            );
        });

    [Fact]
    public void A_run_of_an_older_version_keeps_its_tensors_and_its_values_are_exported() => ModelBytes.WithFile(Network(), path =>
        {
            ModelSpec model = new() { Kind = "onnx", Path = path };
            using var older = Trainers.Open(model with { HasFormerTensors = true }, Learning.Rows);
            older.Initialize(1);
            older.Train(Learning.Rows, 1, TestContext.Current.CancellationToken);
            var stored = new System.Buffers.ArrayBufferWriter<byte>();
            UpdateCodec.Plain.Encode(older.Layout, older.Parameters(), stored);

            var exported = ForwardModel.Of(TestJobs.Flat(1, new(), new()).Job, model, [4], 3, stored.WrittenMemory);

            Assert.Equal(Head, older.Layout.Length);
            Assert.Contains("in a run that an older release began", older.Notice, StringComparison.Ordinal);
            Assert.Equal(older.Export(), exported);
        });

    // 4 gates of 5 units each read 4 steps of one value.
    private static ModelProto Network(params AttributeProto[] options) => ModelBytes.Of(["N", 4], (writer, x) =>
        {
            var cell = writer.Op(
                "LSTM",
                [x.Transpose(1, 0).Reshape(4, -1, 1), ModelBytes.Weight(writer, 1, 20, 1), ModelBytes.Weight(writer, 1, 20, 5)],
                [Attributes.Of("hidden_size", 5L), .. options]
            );
            return writer.Op("Gemm", cell.At(0, 3).Reshape(-1, 5), ModelBytes.Weight(writer, 5, 3), ModelBytes.Weight(writer, 3));
        });
}
