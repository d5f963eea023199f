using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Measured rows through predictor.onnx against rows that were prepared by hand through model.onnx.</summary>
public class PredictorTests
{
    private const float Missing = float.NaN;

    private static readonly DescribedFeature s_temperature = new()
    {
        Column = "temperature",
        Mean = [60],
        Deviation = [5],
    };
    private static readonly DescribedFeature s_pressure = new()
    {
        Column = "pressure",
        Mean = [1000],
        Deviation = [40],
    };

    // A cycle between two plain values, and texts: the row's order is not that of the inputs.
    private static readonly DataDescription s_allKinds = new()
    {
        Classes = ["healthy", "worn"],
        Standardize = "pooled",
        Features =
        [
            new()
            {
                Column = "wind",
                Kind = "compass",
                Mean = [0, 0],
                Deviation = [1, 1],
            },
            s_temperature,
            new()
            {
                Column = "hour",
                Kind = "cycle",
                Period = 24,
                Offset = 2,
                Mean = [0, 0],
                Deviation = [1, 1],
            },
            new()
            {
                Column = "product",
                Kind = "category",
                Values = ["brass", "steel", "zinc"],
            },
            s_pressure,
        ],
    };

    [Fact]
    public void Measured_rows_are_standardized_inside()
    {
        var description = new DataDescription
        {
            Classes = ["healthy", "worn"],
            Standardize = "pooled",
            Features = [s_temperature, s_pressure],
        };
        using var model = new LearnedModel(description);

        var logits = model.Run("predictor.onnx", "logits", Numbers(2, 65, 1000, 57.5f, 1100));

        Assert.Equal(model.Logits([1, 0, -0.5f, 2.5f], 2, 2), logits, TestModels.Close(1e-6));
    }

    [Fact]
    public void Every_kind_of_feature_becomes_what_the_model_learned_from()
    {
        using var model = new LearnedModel(s_allKinds);
        var inputs = Numbers(3, 65, 8, 1000, 60, 2, 1040, 50, 20, 960);
        inputs["wind"] = Texts("E", "S", "NNE");
        inputs["product"] = Texts("steel", "brass", "zinc");

        var logits = model.Run("predictor.onnx", "logits", inputs);

        // East is a quarter of a turn; eight o'clock is six hours, a quarter of a day, after the cycle's start at two.
        var sine = (float)Math.Sin(Math.PI / 8);
        var cosine = (float)Math.Cos(Math.PI / 8);
        float[] prepared = [1, 0, 1, 1, 0, 0, 1, 0, 0, 0, -1, 0, 0, 1, 1, 0, 0, 1, sine, cosine, -2, -1, 0, 0, 0, 1, -1];
        Assert.Equal(model.Logits(prepared, 3, 9), logits, TestModels.Close(1e-6));
    }

    [Fact]
    public void What_is_missing_or_unknown_is_the_mean()
    {
        using var model = new LearnedModel(s_allKinds);
        var inputs = Numbers(2, 65, Missing, Missing, Missing, Missing, Missing);
        inputs["wind"] = Texts("windward", "");
        inputs["product"] = Texts("", "wood");

        var logits = model.Run("predictor.onnx", "logits", inputs);

        Assert.Equal(model.Logits([0, 0, 1, 0, 0, 0, 0, 0, 0, .. new float[9]], 2, 9), logits, TestModels.Close(1e-6));
    }

    [Fact]
    public void The_scale_comes_before_the_standardization_and_spares_categories()
    {
        var description = s_allKinds with
        {
            Scale = 0.5,
            Features = [s_allKinds.Features[3], s_allKinds.Features[2], s_temperature with { Mean = [30], Deviation = [2.5] }],
        };
        using var model = new LearnedModel(description);
        var inputs = Numbers(1, 8, 65);
        inputs["product"] = Texts("steel");

        Assert.Equal(model.Logits([0, 1, 0, 0.5f, 0, 1], 1, 6), model.Run("predictor.onnx", "logits", inputs), TestModels.Close(1e-6));
    }

    [Fact]
    public void Without_standardization_a_row_with_a_gap_has_no_class()
    {
        var description = new DataDescription
        {
            Classes = ["healthy", "worn"],
            Features = [new() { Column = "a" }, new() { Column = "b" }],
        };
        using var model = new LearnedModel(description);
        using var predictor = model.Open();

        var predictions = predictor.Predict(new(3, [0.25f, -1, Missing, 1, 0.25f, -1], []));

        Assert.Equal(new Prediction(-1, "", 0), predictions[1]);
        Assert.Equal(predictions[0], predictions[2]);
        var logits = model.Logits([0.25f, -1], 1, 2);
        Assert.Equal(logits[0] >= logits[1] ? "healthy" : "worn", predictions[0].Class);
        Assert.Equal(1 / (1 + Math.Exp(-Math.Abs((double)logits[0] - logits[1]))), predictions[0].Confidence, 1e-6);
    }

    [Fact]
    public void Devices_that_standardize_for_themselves_bring_their_figures()
    {
        var description = s_allKinds with
        {
            Standardize = "local",
            Features = [new() { Column = "temperature" }, s_allKinds.Features[3], new() { Column = "constant" }],
        };
        using var model = new LearnedModel(description);
        using var predictor = model.Open();
        MeasuredRows known = new(
            4,
            [10, 7, 20, 7, 30, 7, Missing, 7],
            [
                ["zinc", "zinc", "brass", "steel"],
            ]
        );

        // Mean 20 and population deviation √(200/3); a column that never changes has the deviation 1.
        Assert.True(predictor.NeedsMeanAndDeviation);
        predictor.StandardizeBy([
            known with
            {
                Count = 0,
                Numbers = [],
                Texts =
                [
                    [],
                ],
            },
            known,
        ]);
        Assert.False(predictor.NeedsMeanAndDeviation);
        var prediction = predictor.Predict(
            new(
                1,
                [32, 9],
                [
                    ["steel"],
                ]
            )
        )[0];

        var logits = model.Logits([(float)(12 / Math.Sqrt(200.0 / 3)), 0, 1, 0, 2], 1, 5);
        Assert.Equal(logits[0] >= logits[1] ? 0 : 1, prediction.Index);
        Assert.Equal(1 / (1 + Math.Exp(-Math.Abs((double)logits[0] - logits[1]))), prediction.Confidence, 1e-6);

        // Other programs may leave them out: rows are then taken as standardized.
        var inputs = Numbers(1, 0.5f, 2);
        inputs["product"] = Texts("steel");
        Assert.Equal(model.Logits([0.5f, 0, 1, 0, 2], 1, 5), model.Run("predictor.onnx", "logits", inputs), TestModels.Close(1e-6));
    }

    [Theory]
    [InlineData(LossKind.CrossEntropy)]
    [InlineData(LossKind.BinaryCrossEntropy)]
    [InlineData(LossKind.MeanSquared)]
    public void Probabilities_follow_from_the_loss(LossKind loss)
    {
        var description = new DataDescription
        {
            Classes = ["a", "b", "c"],
            Standardize = "pooled",
            Features = [s_temperature, s_pressure],
        };
        using var model = new LearnedModel(description, training: new() { Loss = loss });

        var probabilities = model.Run("predictor.onnx", "probabilities", Numbers(1, 75, 900));

        var logits = model.Logits([3, -2.5f], 1, 2);
        var sum = logits.Sum(logit => Math.Exp(logit));
        var expected = logits.Select(logit =>
            (float)(
                loss switch
                {
                    LossKind.CrossEntropy => Math.Exp(logit) / sum,
                    LossKind.BinaryCrossEntropy => 1 / (1 + Math.Exp(-logit)),
                    _ => Math.Clamp(logit, 0, 1),
                }
            )
        );
        Assert.Equal(expected, probabilities, TestModels.Close(1e-6));
    }

    [Fact]
    public void Images_go_in_as_pixels()
    {
        var pixels = Enumerable.Range(0, 288).Select(pixel => (float)(pixel * 37 % 256)).ToArray();
        var mean = Enumerable.Range(0, 144).Select(pixel => pixel / 200.0).ToArray();
        var description = new DataDescription
        {
            Classes = ["0", "1"],
            Shape = [1, 12, 12],
            Scale = 1 / 255.0,
            Standardize = "given",
            Mean = mean,
            Deviation = [.. Enumerable.Repeat(0.5, 144)],
        };
        using var model = new LearnedModel(description, TestModels.LeNet);

        var logits = model.Run(
            "predictor.onnx",
            "logits",
            new() { ["numbers"] = OrtValue.CreateTensorValueFromMemory(pixels, [2, 1, 12, 12]) }
        );

        var prepared = pixels.Select((pixel, at) => (float)(((pixel / 255.0) - mean[at % 144]) / 0.5)).ToArray();
        Assert.Equal(model.Logits(prepared, 2, 1, 12, 12), logits, TestModels.Close(1e-6));
    }

    private static Dictionary<string, OrtValue> Numbers(int rows, params float[] values) =>
        new() { ["numbers"] = OrtValue.CreateTensorValueFromMemory(values, [rows, values.Length / rows]) };

    private static OrtValue Texts(params string[] column) =>
        OrtValue.CreateFromStringTensor(new DenseTensor<string>(column, [column.Length, 1]));
}
