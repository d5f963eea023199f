using System.Text.Json;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests.Predicting;

public sealed class NeededInputsTests
{
    [Theory]
    [InlineData("local", "mean", "deviation")]
    [InlineData("pooled")]
    [InlineData("none")]
    public void The_metadata_name_the_optional_inputs_that_the_runtime_hides(string standardize, params string[] needed)
    {
        using var model = new LearnedModel(Oven(standardize));
        using var session = new InferenceSession(model.PathOf("predictor.onnx"));
        using var predictor = model.Open();
        var metadata = session.ModelMetadata.CustomMetadataMap;

        Assert.Equal(needed, JsonSerializer.Deserialize<string[]>(metadata["flameedge.needs"]));
        Assert.Equal(needed.Order(StringComparer.Ordinal), session.OverridableInitializerMetadata.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(["numbers"], session.InputNames);
        Assert.Equal("measured", metadata["flameedge.rows"]);
        Assert.Equal(needed.Length > 0, predictor.NeedsMeanAndDeviation);
    }

    [Fact]
    public void A_live_classifier_without_its_scale_fails_and_names_the_inputs()
    {
        using var model = new LearnedModel(Oven("local"));
        using var live = LiveClassifier.OpenerWith([])(File.ReadAllBytes(model.PathOf("predictor.onnx")), "oven", ["heat"], []);

        var error = Assert.Throws<InvalidOperationException>(() => live.Classify([210]));
        live.ScaleBy([
            [200],
            [220],
        ]);

        Assert.Contains("'mean' and 'deviation'", error.Message, StringComparison.Ordinal);
        Assert.NotNull(live.Classify([210]));
    }

    private static DataDescription Oven(string standardize) =>
        new()
        {
            Classes = ["cold", "hot"],
            Standardize = standardize,
            Features =
            [
                standardize == "pooled"
                    ? new()
                    {
                        Column = "heat",
                        Mean = [200],
                        Deviation = [10],
                    }
                    : new() { Column = "heat" },
            ],
        };
}
