using FlameEdge.Testing;
using FlameEdge.Tests.Federated.Numbers;

namespace FlameEdge.Tests.JobFile;

/// <summary>What a job that learns measured values cannot have: one line each, with the reason and what to do.</summary>
public class NumberChecksTests
{
    private static readonly PowerMeters s_meters = new("/data");

    [Theory]
    [InlineData(
        "\"optimizer\": { \"kind\": \"fedgft\", \"fair\": \"sp\", \"feature\": \"load\" }",
        "optimizer: fedgft needs labels that are classes, which predict: number prevents; remove one of them"
    )]
    [InlineData(
        "\"training\": { \"loss\": \"cross-entropy\" }",
        "predict: number: the cross-entropies are losses of classes; use loss: huber or mean-squared"
    )]
    [InlineData(
        "\"privacy\": { \"kind\": \"server\", \"clip\": 1, \"noise\": 1 }",
        "predict: number: dataset 'meter-0' and 3 more: privacy keeps the gateways' sums secret: give 'mean' and 'deviation' of "
            + "the label 'power', or name a dataset as 'evaluation'"
    )]
    [InlineData(
        "\"secureAggregation\": {}",
        "predict: number: dataset 'meter-0' and 3 more: secureAggregation keeps the gateways' sums secret: give 'mean' and "
            + "'deviation' of the label 'power', or name a dataset as 'evaluation'"
    )]
    public void It_is_refused_once_with_the_remedy(string settings, string problem) =>
        Assert.Equal([problem], Found(s_meters.Text(settings)));

    [Theory]
    [InlineData("\"power\", \"classes\": 3", "'predict: number' learns the value itself; remove classes")]
    [InlineData("{ \"column\": \"power\", \"bands\": [1, 2] }", "'predict: number' learns the value itself; remove bands")]
    [InlineData(
        "\"load\"",
        "the label 'load' is a feature of the same row, which gives away the answer; remove it from 'features', or learn a later value with 'ahead'"
    )]
    public void A_label_that_is_none_of_a_number_is_refused(string label, string problem) =>
        Assert.Contains(Found(s_meters.Text(label: label)), found => found.EndsWith(problem, StringComparison.Ordinal));

    private static string[] Found(string text) => [.. JobTexts.Read(text).Found.All.Select(problem => problem.Message)];
}
