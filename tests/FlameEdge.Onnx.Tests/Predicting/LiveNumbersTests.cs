using FlameEdge.Diagnostics;
using FlameEdge.Live.Numbers;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Models of measured values on live windows.</summary>
public class LiveNumbersTests
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    private static readonly DataDescription s_ahead = new()
    {
        Classes = [],
        Labels = LabelKind.Measured,
        Measured =
        [
            new()
            {
                Column = "power",
                Unit = "kW",
                Mean = 10,
                Deviation = 2,
            },
        ],
        Ahead = s_hour.TotalSeconds,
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
                Column = "power",
                Mean = [10],
                Deviation = [2],
            },
            new()
            {
                Column = "power",
                Kind = "lag",
                Offset = s_hour.TotalSeconds,
                Mean = [10],
                Deviation = [2],
            },
        ],
    };

    [Fact]
    public void A_window_brings_the_mean_of_a_value_and_older_ones_follow_it()
    {
        using var model = Learned(s_ahead);
        using var predictor = model.Open();
        using var live = Open(model, "power mean", "x max", "x std");

        Assert.Equal(("power", "kW", s_hour), (live.Labels[0].Column, live.Labels[0].Unit, live.Ahead));
        Assert.Equal([0], live.Places);
        Assert.Equal([new OlderValue(0, s_hour)], live.Older);
        Assert.Equal(
            predictor.PredictNumbers(new(2, [2.5f, 12, 11, 1, 9, 8], [])),
            live.Predict([
                [12, float.NaN, 2.5f, 11],
                [9, float.NaN, 1, 8],
            ])
        );
        Assert.Empty(live.Classes);
    }

    [Fact]
    public void A_value_that_is_not_measured_here_is_still_predicted()
    {
        using var model = Learned(s_ahead with { Ahead = null, Features = [s_ahead.Features[0]] });
        using var live = Open(model, "x std");

        Assert.Equal([-1], live.Places);
        Assert.True(
            float.IsFinite(
                live.Predict([
                    [1.5f],
                ])[0]
            )
        );
    }

    [Fact]
    public void A_scale_of_its_own_comes_from_windows()
    {
        using var model = Learned(s_ahead with { Standardize = "local" });
        using var live = Open(model, "x std", "power mean");
        Assert.True(live.NeedsScale);

        live.ScaleBy([.. Enumerable.Range(0, 100).Select(row => new[] { row % 10f, row % 7f })]);

        Assert.True(
            float.IsFinite(
                live.Predict([
                    [1, 2, 3],
                ])[0]
            )
        );
    }

    [Fact]
    public void What_windows_lack_is_named()
    {
        using var model = Learned(s_ahead);
        var refusal = Assert.Throws<ModelMismatchException>(() => Open(model, "x std", "x mean"));
        Assert.Equal(
            "predictor.onnx needs power, power 1h before, which the dataset's windows do not have; they have x std, x mean",
            refusal.Message
        );
    }

    private static LearnedModel Learned(DataDescription description) =>
        new(description, training: new TrainingSpec { PredictsNumbers = true, Loss = LossKind.Huber });

    private static INumberModel Open(LearnedModel model, params string[] values) =>
        Assert.IsAssignableFrom<INumberModel>(
            LiveClassifier.OpenerWith([])(File.ReadAllBytes(model.PathOf("predictor.onnx")), "predictor.onnx", values, [])
        );
}
