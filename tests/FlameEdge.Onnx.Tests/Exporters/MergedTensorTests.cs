using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Testing.Models;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Exporters store equal tensors once; layers of their own learn apart all the same.</summary>
public class MergedTensorTests
{
    [Fact]
    public void Untrained_layers_learn_apart_though_their_zeros_and_ones_are_stored_once()
    {
        var (names, values) = Learning.Of(Norms(isMerging: true));
        var (ownNames, ownValues) = Learning.Of(Norms(isMerging: false));

        Assert.Equal(ownNames, names);
        Assert.Equal(ownValues, values);
    }

    [Fact]
    public void Statistics_of_a_normalization_are_no_weights_though_they_are_stored_with_them()
    {
        var (names, values) = Learning.Of(BatchNorm(isMerging: true));

        Assert.Equal(["fc1.weight", "fc1.bias", "norm.weight", "norm.bias", "fc2.weight", "fc2.bias"], names);
        Assert.Equal(Learning.Of(BatchNorm(isMerging: false)).Values, values);
    }

    [Fact]
    public void A_layer_that_is_used_twice_stays_one_layer()
    {
        var export = new TorchExport(isMerging: true, "N", 4);
        var weight = export.Parameter("cell.weight", 4, 4);
        var zeros = export.Uniform("cell.bias", 0, 4);
        var once = export.Op("cell", "Tanh", [export.Linear("cell", export.X, weight, zeros)]);
        var twice = export.Op("cell", "Tanh", [export.Linear("cell@1", once, weight, zeros)]);

        var (names, _) = Learning.Of(
            export.Finish(export.Linear("head", twice, export.Parameter("head.weight", 3, 4), export.Uniform("head.bias", 0, 3)))
        );

        Assert.Equal(["cell.weight", "cell.bias", "head.weight", "head.bias"], names);
    }

    [Theory]
    [InlineData(true, new[] { "w1", "b1", "w2", "b1_1" })]
    [InlineData(false, new[] { "w1", "b1" })]
    public void Without_the_names_of_modules_the_matrices_tell_the_layers(bool isTwoLayers, string[] expected)
    {
        var model = ModelBytes.Of(["N", 3], (writer, x) =>
        {
            var zeros = writer.Add(Tensors.Of(writer.Fresh("b1"), [3], new float[3]));
            var first = writer.Add(Tensors.Of(writer.Fresh("w1"), [3, 3], ModelBytes.Values(3, 3)));
            var second = isTwoLayers ? writer.Add(Tensors.Of(writer.Fresh("w2"), [3, 3], [.. ModelBytes.Values(3, 3).Reverse()])) : first;
            return writer.Op("MatMul", writer.Op("Tanh", writer.Op("MatMul", x, first) + zeros), second) + zeros;
        });

        Assert.Equal(expected, Learning.Of(model, TestModels.Clusters(50, 3, seed: 3, shape: 3)).Names);
    }

    [Fact]
    public void Aliases_of_the_older_exporter_become_tensors_of_their_own_names()
    {
        var (names, values) = Learning.Of(Aliased(isMerging: true));
        var (ownNames, ownValues) = Learning.Of(Aliased(isMerging: false));

        Assert.Equal(["norm1.weight", "norm1.bias", "fc.weight", "fc.bias", "norm2.weight", "norm2.bias"], names);
        Assert.Equal(ownNames, names);
        Assert.Equal(ownValues, values);
    }

    [Fact]
    public void Trained_values_that_are_shared_are_tied_on_purpose()
    {
        var model = ModelBytes.Of(["N", 4], (writer, x) =>
        {
            var weight = writer.Add(Tensors.Of(writer.Fresh("a.weight"), [4, 4], ModelBytes.Values(4, 4)));
            var hidden = writer.Op("MatMul", writer.Op("Tanh", writer.Op("MatMul", x, weight)), writer.Op("Identity", weight));
            return writer.Op("MatMul", hidden, ModelBytes.Weight(writer, 4, 3));
        });

        Assert.Equal(["a.weight", "tensor"], Learning.Of(model).Names);
    }

    [Fact]
    public void A_small_file_cannot_ask_for_huge_copies()
    {
        var model = ModelBytes.Of(["N", 4], (writer, x) =>
        {
            var zeros = writer.Tensor([1, 1 << 20], new float[1 << 20]);
            foreach (var _ in Enumerable.Range(0, 100))
            {
                writer.Op("Add", writer.Scalar(1), zeros);
            }

            return writer.Op("Gemm", x, ModelBytes.Weight(writer, 4, 3));
        });

        var refusal = Assert.Throws<ModelMismatchException>(() => Learning.Of(model));

        Assert.Contains("export the model without merging equal tensors", refusal.Message, StringComparison.Ordinal);
    }

    private static ModelProto Norms(bool isMerging)
    {
        var export = new TorchExport(isMerging, "N", 4);
        var value = export.X;
        foreach (var block in Enumerable.Range(0, 2).Select(number => $"blocks.{number}"))
        {
            // The copies of a block begin with the same random values too.
            value = export.Linear(
                $"{block}.fc",
                value,
                export.Parameter($"{block}.fc.weight", 4, 4),
                export.Uniform($"{block}.fc.bias", 0, 4)
            );
            value = export.Op(
                $"{block}.norm",
                "LayerNormalization",
                [value, export.Uniform($"{block}.norm.weight", 1, 4), export.Uniform($"{block}.norm.bias", 0, 4)]
            );
        }

        return export.Finish(export.Linear("head", value, export.Parameter("head.weight", 3, 4), export.Uniform("head.bias", 0, 3)));
    }

    private static ModelProto BatchNorm(bool isMerging)
    {
        var export = new TorchExport(isMerging, "N", 4);
        var value = export.Linear("fc1", export.X, export.Parameter("fc1.weight", 5, 4), export.Parameter("fc1.bias", 5));
        var scale = export.Uniform("norm.weight", 1, 5);
        var bias = export.Uniform("norm.bias", 0, 5);
        var mean = export.Tensor("norm.running_mean", [5], new float[5], "BUFFER");
        var variance = export.Tensor("norm.running_var", [5], [1, 1, 1, 1, 1], "BUFFER");
        value = export.Op("norm", "BatchNormalization", [value, scale, bias, mean, variance]);
        return export.Finish(export.Linear("fc2", value, export.Parameter("fc2.weight", 3, 5), export.Parameter("fc2.bias", 3)));
    }

    // Up to PyTorch 2.8 the default: the name of a merged tensor is that of an Identity at the beginning.
    private static ModelProto Aliased(bool isMerging) => ModelBytes.Of(["N", 4], (writer, x) =>
        {
            var ones = Store("norm1.weight", 1);
            var zeros = Store("norm1.bias", 0);
            var moreOnes = Again("norm2.weight", ones, 1);
            var moreZeros = Again("norm2.bias", zeros, 0);
            var value = writer.Op("LayerNormalization", x, ones, zeros);
            value = writer.Op(
                "Gemm",
                value,
                writer.Add(Tensors.Of(writer.Fresh("fc.weight"), [4, 4], ModelBytes.Values(4, 4))),
                writer.Add(Tensors.Of(writer.Fresh("fc.bias"), [4], ModelBytes.Values(4)))
            );
            value = writer.Op("LayerNormalization", value, moreOnes, moreZeros);
            return writer.Op("Slice", value, writer.Integers(0), writer.Integers(3), writer.Integers(1));

            Value Store(string name, float fill) => writer.Add(Tensors.Of(writer.Fresh(name), [4], [fill, fill, fill, fill]));

            Value Again(string name, Value equal, float fill)
            {
                if (!isMerging)
                {
                    return Store(name, fill);
                }

                writer.MakerOf(writer.Op("Identity", equal))!.Output[0] = writer.Fresh(name);
                return writer.Existing(name);
            }
        });
}
