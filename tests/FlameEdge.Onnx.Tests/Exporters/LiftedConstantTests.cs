using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Exporters store masks, tables and scales beside the weights; only weights learn.</summary>
public class LiftedConstantTests
{
    private static readonly float[] s_table = [0.5f, -1, 2, 0.25f];

    [Theory]
    [InlineData("BUFFER")]
    [InlineData("CONSTANT_TENSOR")]
    [InlineData(null)]
    public void What_is_no_parameter_of_a_module_stays_as_it_is(string? kind)
    {
        var model = WithTable(kind, "val_7", s_table);

        Assert.Equal(["fc.weight", "fc.bias", "head.weight", "head.bias"], Learning.Of(model).Names);
    }

    [Fact]
    public void A_parameter_that_is_added_learns() =>
        Assert.Equal(
            ["position", "fc.weight", "fc.bias", "head.weight", "head.bias"],
            Learning.Of(WithTable("PARAMETER", "position", s_table)).Names
        );

    [Fact]
    public void A_weight_that_the_exporter_has_turned_learns_without_a_mark()
    {
        var export = new TorchExport(isMerging: true, "N", 4);
        var product = export.Op("fc", "MatMul", [export.X, export.Tensor("val_2", [4, 3], ModelBytes.Values(4, 3), kind: null)]);

        var (names, _) = Learning.Of(export.Finish(export.Op("fc", "Add", [product, export.Parameter("fc.bias", 3)])));

        Assert.Equal(["val_2", "fc.bias"], names);
    }

    [Fact]
    public void A_normalization_without_weights_of_its_own_keeps_the_ones_that_stand_for_them()
    {
        var export = new TorchExport(isMerging: true, "N", 4);
        var normalized = export.Op("norm", "LayerNormalization", [export.X, export.Tensor("val_3", [4], [1, 1, 1, 1], kind: null)]);

        Assert.Equal(["head.weight", "head.bias"], Learning.Of(Head(export, normalized)).Names);
    }

    [Theory]
    [InlineData("mask")]
    [InlineData("PARAMETER")]
    public void A_mask_with_infinite_values_is_no_weight_whatever_it_is_called(string kind)
    {
        // Attention over four values of which each sees itself and those before it.
        var export = new TorchExport(isMerging: true, "N", 4);
        var none = float.NegativeInfinity;
        var mask = export.Tensor(
            "mask",
            [4, 4],
            [0, none, none, none, 0, 0, none, none, 0, 0, 0, none, 0, 0, 0, 0],
            kind == "mask" ? null : kind
        );
        var scores = export.Op(
            "attention",
            "MatMul",
            [
                export.Linear("q", export.X, export.Parameter("q.weight", 4, 4), export.Parameter("q.bias", 4)).Unsqueeze(2),
                export.X.Unsqueeze(1),
            ]
        );
        var weights = export.Op("attention", "Softmax", [export.Op("attention", "Add", [scores, mask])]);
        var seen = export.Op("attention", "MatMul", [weights, export.X.Unsqueeze(2)]).Reshape(-1, 4);

        var (names, values) = Learning.Of(Head(export, seen));

        Assert.Equal(["q.weight", "q.bias", "head.weight", "head.bias"], names);
        Assert.All(values, value => Assert.True(float.IsFinite(value)));
    }

    [Fact]
    public void A_job_may_name_a_constant_among_what_it_freezes() =>
        Assert.Equal(
            ["fc.weight", "head.weight", "head.bias"],
            Learning.Of(WithTable("BUFFER", "table", s_table), freeze: ["table", "fc.bias"]).Names
        );

    [Fact]
    public void Constants_stay_constants_in_what_a_job_leaves() => ModelBytes.WithFile(WithTable("BUFFER", "table", s_table), path =>
        {
            using var trainer = Trainers.Open(new() { Kind = "onnx", Path = path }, Learning.Rows);
            trainer.Initialize(1);
            trainer.Export(path);

            using var again = Trainers.Open(new() { Kind = "onnx", Path = path }, Learning.Rows);
            Assert.Equal(trainer.Layout.Signature, again.Layout.Signature);
        });

    private static ModelProto WithTable(string? kind, string name, float[] values)
    {
        var export = new TorchExport(isMerging: true, "N", 4);
        var placed = export.Op("", "Add", [export.X, export.Tensor(name, [4], values, kind)]);
        return Head(
            export,
            export.Op("act", "Tanh", [export.Linear("fc", placed, export.Parameter("fc.weight", 4, 4), export.Parameter("fc.bias", 4))])
        );
    }

    private static ModelProto Head(TorchExport export, Value value) =>
        export.Finish(export.Linear("head", value, export.Parameter("head.weight", 3, 4), export.Parameter("head.bias", 3)));
}
