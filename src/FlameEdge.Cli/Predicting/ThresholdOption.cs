using System.CommandLine;
using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Predicting;

/// <summary>The option <c>--threshold CLASS=P</c> of <c>model predict</c>.</summary>
internal static class ThresholdOption
{
    public static Option<string[]> Create() =>
        new("--threshold")
        {
            Description = "name this class if its probability is at least P, such as scrap=0.05; may be repeated for other classes",
            HelpName = "CLASS=P",
        };

    /// <summary>The thresholds that were given; null if there are none.</summary>
    /// <exception cref="ModelMismatchException">A value has another form, or does not fit the model.</exception>
    public static ClassThresholds? Read(string[]? values, Predictor predictor) =>
        values is null or [] ? null
        : predictor.Labels.Count > 0
            ? throw Refusal("the model gives numbers, and not one class for each row; leave the option out, and compare the numbers")
        : ClassThresholds.Of(predictor.Classes, predictor.Description.ClassWeights, values.Select(Parse), Refusal);

    // The name of a class may contain '=' too.
    private static KeyValuePair<string, double> Parse(string text) =>
        text.LastIndexOf('=') is > 0 and var at
        && double.TryParse(text.AsSpan(at + 1), NumberStyles.Float, CultureInfo.InvariantCulture, out var probability)
            ? new(text[..at], probability)
            : throw Refusal($"'{Excerpt.Of(text)}' is not CLASS=P; write the class and a number with a decimal point, such as scrap=0.05");

    private static ModelMismatchException Refusal(string problem) => new($"--threshold: {problem}");
}
