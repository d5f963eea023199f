using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Inspection;
using FlameEdge.Parameters;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>A file that learns differently from its network says so, and names the remedy.</summary>
public class ExportDoubtTests
{
    private static readonly ModelSpec s_file = new() { Kind = "onnx" };

    [Fact]
    public void A_whole_export_has_no_warning() =>
        Assert.Null(NoticeOf(Adapter("base.weight", "PARAMETER"), s_file with { Freeze = ["base.*"] }));

    [Theory]
    [InlineData("val_6")]
    [InlineData("onnx::MatMul_39")]
    public void A_renamed_weight_is_named_with_the_export_option_and_with_what_freeze_has_missed(string name)
    {
        var model = Adapter(name, kind: null);

        var notice = NoticeOf(model, s_file with { Freeze = ["base.*"] });

        Assert.Contains($"merged or renamed '{name}'", notice, StringComparison.Ordinal);
        Assert.Contains("do_constant_folding=False, or with optimize=False", notice, StringComparison.Ordinal);
        Assert.Contains($"freeze may have missed the renamed weights '{name}'", notice, StringComparison.Ordinal);
        Assert.DoesNotContain("freeze", NoticeOf(model, s_file with { Freeze = ["base.*", name] }), StringComparison.Ordinal);
        ModelBytes.WithFile(model, path => Assert.Contains("optimize=False", ModelInspection.Of(path).Notice, StringComparison.Ordinal));
    }

    [Fact]
    public void A_freeze_that_matches_nothing_names_the_export_option()
    {
        var refusal = Assert.Throws<ModelMismatchException>(() =>
            NoticeOf(Adapter("val_6", kind: null), s_file with { Freeze = ["base.weight"] })
        );

        Assert.Contains("optimize=False", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_layer_that_the_optimizer_has_rewritten_is_named()
    {
        var file = new TorchExport(isMerging: true, "N", 4);
        var merged = file.Writer.Op("Gemm", file.X, file.Parameter("first.weight", 4, 3));

        Assert.Contains("'first.weight'", NoticeOf(file.Finish(file.Op("act", "Tanh", [merged])), s_file), StringComparison.Ordinal);
    }

    [Fact]
    public void A_dropout_that_the_exporter_has_removed_is_named()
    {
        var file = new TorchExport(isMerging: false, "N", 4);
        var hidden = file.Linear("first", file.X, file.Parameter("first.weight", 3, 4), file.Parameter("first.bias", 3));
        var model = file.Finish(file.Op("drop", "Identity", [hidden]));
        var classes = new StringStringEntryProto { Key = "pkg.torch.onnx.class_hierarchy", Value = "['torch.nn.modules.dropout.Dropout']" };
        model.Graph.Node[^1].MetadataProps.Add(classes);

        Assert.Contains("has removed its dropout", NoticeOf(model, s_file), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, true, 0)]
    [InlineData(false, false, 0)]
    [InlineData(true, false, 2)]
    public void Fixed_statistics_have_a_warning_until_the_job_chooses(bool? mode, bool isWarned, int buffers) =>
        ModelBytes.WithFile(Normalized(), path =>
        {
            using var trainer = Trainers.Open(s_file with { Path = path, TrainingMode = mode }, Learning.Rows);

            Assert.Equal(isWarned, trainer.Notice?.Contains("model.trainingMode: true", StringComparison.Ordinal) == true);
            Assert.Equal(buffers, trainer.Layout.Entries.Count(entry => entry.Kind == ParameterKind.Buffer));
        });

    [Fact]
    public void A_negative_variance_is_neither_scored_nor_exported() => ModelBytes.WithFile(Normalized(), path =>
        {
            using var trainer = Trainers.Open(s_file with { Path = path, TrainingMode = true }, Learning.Rows);
            trainer.Load([.. Enumerable.Repeat(-0.75f, trainer.Layout.Length)]);

            var stored = ModelProto
                .Parser.ParseFrom(trainer.Export())
                .Graph.Initializer.ToDictionary(tensor => tensor.Name, Tensors.Floats);

            Assert.True(double.IsFinite(trainer.Evaluate(Learning.Rows, TestContext.Current.CancellationToken).Loss));
            Assert.Equal([0.75f, 0.75f, 0.75f], stored["norm.running_var"]);
            Assert.Equal([-0.75f, -0.75f, -0.75f], stored["norm.running_mean"]);
        });

    private static string? NoticeOf(ModelProto model, ModelSpec spec)
    {
        string? notice = null;
        ModelBytes.WithFile(model, path =>
        {
            using var trainer = Trainers.Open(spec with { Path = path }, Learning.Rows);
            notice = trainer.Notice;
        });
        return notice;
    }

    private static ModelProto Adapter(string weight, string? kind)
    {
        var file = new TorchExport(isMerging: true, "N", 4);
        var product = file.Op("base", "MatMul", [file.X, file.Tensor(weight, [4, 5], ModelBytes.Values(4, 5), kind)]);
        var hidden = file.Op("base", "Add", [product, file.Parameter("base.bias", 5)]);
        return file.Finish(file.Linear("head", hidden, file.Parameter("head.weight", 3, 5), file.Parameter("head.bias", 3)));
    }

    private static ModelProto Normalized()
    {
        var file = new TorchExport(isMerging: false, "N", 4);
        var hidden = file.Linear("first", file.X, file.Parameter("first.weight", 3, 4), file.Parameter("first.bias", 3));
        Value[] statistics =
        [
            file.Tensor("norm.running_mean", [3], [0, 0, 0], "BUFFER"),
            file.Tensor("norm.running_var", [3], [1, 1, 1], "BUFFER"),
        ];
        return file.Finish(
            file.Op(
                "norm",
                "BatchNormalization",
                [hidden, file.Uniform("norm.weight", 1, 3), file.Uniform("norm.bias", 0, 3), .. statistics]
            )
        );
    }
}
