using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Inspection;
using Google.Protobuf;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Parameters that no operator's position shows, and inputs that are not float32.</summary>
public class FurtherParameterTests
{
    [Theory]
    [InlineData("heat", "PARAMETER", true)]
    [InlineData("heat", "BUFFER", false)]
    [InlineData("heat", null, true)]
    [InlineData("onnx::Exp_7", null, false)]
    public void A_scalar_learns_if_it_is_marked_as_a_parameter_or_named_in_a_file_without_marks(string name, string? kind, bool learns)
    {
        var file = new TorchExport(isMerging: false, "N", 4);
        var scaled = file.X / file.Tensor("deviation", [], [2], kind is null ? null : "BUFFER");
        var logits = scaled.MatMul(file.Tensor("head.weight", [4, 3], ModelBytes.Values(4, 3), kind is null ? null : "PARAMETER"));
        var model = file.Finish(logits / file.Tensor(name, [], [0.5f], kind).Exp());

        var (names, values) = Learning.Of(model);

        Assert.Equal(learns ? ["head.weight", name] : ["head.weight"], names);
        Assert.DoesNotContain(0.5f, values);
    }

    [Fact]
    public void Keras_casts_its_weights_and_they_learn_but_its_statistics_do_not()
    {
        var file = new TorchExport(isMerging: false, "N", 4);
        var hidden = file.X.MatMul(Cast("dense/kernel", 4, 3)) + Cast("dense/bias", 3);
        var model = file.Finish(hidden * (Cast("norm/gamma", 3) / Cast("norm/moving_variance", 3).Exp()));

        Assert.Equal(["dense/kernel", "dense/bias", "norm/gamma"], Learning.Of(model).Names);
        ModelBytes.WithFile(model, path =>
            Assert.Contains("use layer or group normalization", ModelInspection.Of(path).Notice, StringComparison.Ordinal)
        );

        Value Cast(string name, params long[] shape) => file.Tensor(name, shape, ModelBytes.Values(shape), kind: null).ToFloat();
    }

    [Fact]
    public void A_scalar_before_an_operator_without_a_gradient_stays_so_that_the_rest_learns()
    {
        var file = new TorchExport(isMerging: false, "N", 4);
        var shrunk = file.Writer.Op("Shrink", file.X * file.Tensor("gain", [], [2]));

        Assert.Equal(["head.weight"], Learning.Of(file.Finish(shrunk.MatMul(file.Parameter("head.weight", 4, 3)))).Names);
    }

    [Fact]
    public void The_folded_scales_of_a_group_normalization_learn_and_other_folded_values_do_not()
    {
        var file = new TorchExport(isMerging: true, "N", 4);
        var hidden = file.X.MatMul(file.Parameter("first.weight", 4, 3)) * file.Tensor("val_1", [3], [1, 2, 3], kind: null);
        var scaled = file.Op("norm", "Mul", [hidden, file.Tensor("val_2", [3], [1, 1, 1], kind: null)]);
        var model = file.Finish(scaled);
        model.Graph.Node[^1].MetadataProps[0].Value = "['', 'norm', 'group_norm']";

        Assert.Equal(["first.weight", "val_2"], Learning.Of(model).Names);
    }

    [Fact]
    public void Two_layers_that_begin_equal_get_a_matrix_each_also_if_the_optimizer_has_rewritten_them()
    {
        var file = new TorchExport(isMerging: true, "N", 4);
        var x = file.X;
        foreach (var layer in new[] { "layers.0", "layers.1" })
        {
            var shifted = file.Op(layer, "Add", [x, file.Uniform($"{layer}.bias", 0, 4)]);
            x = file.Writer.Op("Gemm", shifted, file.Parameter($"{layer}.weight", 4, 4));
        }

        var names = Learning.Of(file.Finish(x.MatMul(file.Parameter("head.weight", 4, 3)))).Names;

        Assert.Equal(["layers.0.bias", "layers.0.weight", "layers.1.bias", "layers.1.weight", "head.weight"], names);
    }

    [Theory]
    [InlineData(4f, null)]
    [InlineData(5f, "takes whole numbers from 0 to 4, but 'codes' has 5")]
    [InlineData(0.25f, "has 0.25; remove standardize and scale")]
    public void Whole_numbers_look_up_a_table_and_other_values_are_refused(float code, string? refusal)
    {
        var model = ModelBytes.Of(
            ["N", 2],
            (writer, x) => writer.Op("Gather", ModelBytes.Weight(writer, 5, 3), x).Sum([1], keep: false),
            type: DataType.Int64
        );
        var rows = new Dataset("codes", [2], 3, new[] { 0, 1, 1, code }, new[] { 0, 2 });
        float[] learned = [];

        var failure = Record.Exception(() => learned = Learning.Of(model, rows).Values);

        if (refusal is null)
        {
            // Only the rows of the table that the codes name have changed.
            Assert.Equal(
                [true, true, false, false, true],
                learned.Chunk(3).Zip(ModelBytes.Values(5, 3).Chunk(3), (a, b) => !a.SequenceEqual(b))
            );
        }
        else
        {
            Assert.Contains(refusal, Assert.IsType<DatasetException>(failure).Message, StringComparison.Ordinal);
        }
    }
}
