using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Models on live windows: a run's predictor by the names of its columns, a user's own by order.</summary>
public class LiveClassifierTests
{
    private static readonly DataDescription s_rows = new()
    {
        Classes = ["healthy", "worn"],
        Standardize = "pooled",
        Features =
        [
            new()
            {
                Column = "x std",
                Mean = [1],
                Deviation = [2],
            },
            new()
            {
                Column = "x mean",
                Mean = [60],
                Deviation = [5],
            },
        ],
    };

    [Fact]
    public void A_predictor_finds_its_columns_by_name()
    {
        using var model = new LearnedModel(s_rows);
        using var predictor = model.Open();
        using var live = LiveClassifier.OpenerWith([])(
            File.ReadAllBytes(model.PathOf("predictor.onnx")),
            "predictor.onnx",
            ["x mean", "x max", "x std"],
            []
        );

        var expected = predictor.Predict(new(1, [2.5f, 66], []))[0];

        Assert.Equal(["healthy", "worn"], live.Classes);
        Assert.Equal((expected.Class, (double)expected.Confidence), live.Classify([66, float.NaN, 2.5f]));
    }

    [Theory]
    [InlineData("H\u00F6he mean", "Ho\u0308he mean")]
    [InlineData("Ho\u0308he mean", "H\u00F6he mean")]
    public void A_predictor_finds_a_column_in_another_Unicode_form(string ofModel, string ofWindow)
    {
        using var model = new LearnedModel(
            s_rows with
            {
                Features =
                [
                    new()
                    {
                        Column = ofModel,
                        Mean = [1],
                        Deviation = [2],
                    },
                ],
            }
        );
        using var predictor = model.Open();
        using var live = LiveClassifier.OpenerWith([])(
            File.ReadAllBytes(model.PathOf("predictor.onnx")),
            "predictor.onnx",
            ["x", ofWindow],
            []
        );

        var expected = predictor.Predict(new(1, [2.5f], []))[0];

        Assert.Equal((expected.Class, (double)expected.Confidence), live.Classify([66, 2.5f]));
    }

    [Fact]
    public void A_model_of_devices_with_scales_of_their_own_takes_it_from_the_windows()
    {
        using var model = new LearnedModel(s_rows with { Standardize = "local", Features = [new() { Column = "x mean" }] });
        using var live = LiveClassifier.OpenerWith([])(File.ReadAllBytes(model.PathOf("predictor.onnx")), "predictor.onnx", ["x mean"], []);
        Assert.True(live.NeedsScale);

        live.ScaleBy([.. Enumerable.Range(0, 100).Select(row => new[] { 50f + (row % 10) })]);

        Assert.NotNull(live.Classify([54]));
    }

    [Fact]
    public void A_users_own_classifier_takes_the_values_in_order_and_the_datasets_classes()
    {
        using var live = LiveClassifier.OpenerWith([])(
            ModelBytes.Classifier().ToByteArray(),
            "mine.onnx",
            ["a", "b", "c", "d"],
            ["good", "worn", "broken"]
        );

        var found = live.Classify([1, 2, 3, 4]);

        Assert.Contains(found!.Value.Class, live.Classes);
        Assert.InRange(found.Value.Confidence, 1 / 3.0, 1);
    }

    [Fact]
    public void A_column_of_a_table_gets_the_mean_of_the_field_with_its_name()
    {
        using var model = new LearnedModel(s_rows with { Features = [s_rows.Features[0], s_rows.Features[1] with { Column = "heat" }] });
        using var predictor = model.Open();
        var file = File.ReadAllBytes(model.PathOf("predictor.onnx"));
        using var live = LiveClassifier.OpenerWith([])(file, "predictor.onnx", ["heat max", "heat mean", "x std"], []);

        var expected = predictor.Predict(new(1, [2.5f, 66], []))[0];

        Assert.Equal((expected.Class, (double)expected.Confidence), live.Classify([90, 66, 2.5f]));
    }

    [Fact]
    public void What_does_not_fit_is_refused_with_what_would()
    {
        using var model = new LearnedModel(s_rows);
        var predictor = File.ReadAllBytes(model.PathOf("predictor.onnx"));
        var own = ModelBytes.Classifier().ToByteArray();

        Assert.Contains(
            "needs x std, which the dataset's windows do not have; they have x mean",
            Refusal(predictor, ["x mean"], []),
            StringComparison.Ordinal
        );
        Assert.Contains("give the dataset 'classes'", Refusal(own, ["a", "b", "c", "d"], []), StringComparison.Ordinal);
        Assert.Contains(
            "has 3 outputs, the dataset 2 classes",
            Refusal(own, ["a", "b", "c", "d"], ["good", "bad"]),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not take rows of 2 float numbers",
            Refusal(own, ["a", "b"], ["good", "bad", "worn"]),
            StringComparison.Ordinal
        );
        Assert.Contains("m.onnx", Refusal([1, 2, 3], ["a"], ["good", "bad"]), StringComparison.Ordinal);
    }

    private static string Refusal(byte[] content, string[] values, string[] classes) =>
        Assert.Throws<ModelMismatchException>(() => LiveClassifier.OpenerWith([])(content, "m.onnx", values, classes)).Message;
}
