using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Description;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>A monitor judges a model that gives no class for some windows, or has learned from files with times.</summary>
public sealed class GapTrialTests
{
    [Theory]
    [InlineData(float.NaN, 3, null)]
    [InlineData(float.NaN, 4, "it has no answer for 4 of the last 9 windows")]
    [InlineData(-1, 1, "it has no answer for 1 of the last 9 windows")]
    public void A_new_model_may_give_no_class_for_a_few_windows_that_lack_a_value(float value, int count, string? fault)
    {
        using var current = new Model(static _ => true);
        using var tried = new Model(static first => first >= 0);
        TrialWindow[] windows = [.. Enumerable.Range(0, 9).Select(at => new TrialWindow([at < count ? value : 1]) { IsUsual = true })];

        Assert.Equal(fault, new TrialJudge(current, tried, []).Fault([], [], windows));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData(1015.0, true)]
    [InlineData(1030.0, false)]
    public void A_dataset_needs_the_rate_of_the_learned_files(double? rateHz, bool fits)
    {
        using var model = new Model(static _ => true);

        var refusal = Record.Exception(() => WindowFit.Checked(model, "pump", new(64, rateHz)));

        Assert.Equal(fits ? null : typeof(ModelMismatchException), refusal?.GetType());
    }

    private sealed class Model(Func<float, bool> answers) : IWindowClassifier, IWindowedModel
    {
        public IReadOnlyList<string> Classes => ["healthy"];

        public DescribedWindow Window => new(64) { FileRates = [new(1000, 1000)] };

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => answers(window[0]) ? (Classes[0], 1) : null;

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
