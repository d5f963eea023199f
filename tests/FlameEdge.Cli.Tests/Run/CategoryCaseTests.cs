using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Parts of brass are scrap more often than those of steel. People have written each material in two ways.</summary>
[Trait("group", "all")]
public sealed class CategoryCaseTests : Tool
{
    [Fact]
    public async Task Letter_case_makes_no_other_category_and_an_unknown_text_is_named()
    {
        string[] materials = ["Steel", "Brass", "steel", "brass"];
        var lines = Enumerable
            .Range(0, 400)
            .Select(row => $"{materials[row % 4]},{row * 7 % 25},{((row * 7 % 25) + (row % 2 * 10) > 17 ? "scrap" : "ok")}\n");
        var parts = Write("parts.csv", $"material,heat,result\n{string.Concat(lines)}");
        var results = Path.Combine(Folder, "out");
        var path = Path.Combine(results, "predictor.onnx");
        var (exit, _, error) = await RunAsync("run", parts, "--label", "result", "--set", "model.kind=softmax", "--out", results);
        Assert.True(exit == Agent.ExitCode.Ok, error);

        var (_, output, notes) = await RunAsync(
            "model",
            "predict",
            path,
            Write("new.csv", "material,heat\nBrass,12\nbRASS,12\nTitan,12\n")
        );

        string[] answers = [.. output.Split('\n').Skip(1).Take(3).Select(static line => line[5..])];
        Assert.Equal(answers[0], answers[1]);
        Assert.NotEqual(answers[0], answers[2]);
        Assert.Contains("has not learned 'Titan' in 'material'; such", notes, StringComparison.Ordinal);
        using var predictor = Predictor.Open(path);
        Assert.Equal(["Brass", "Steel"], predictor.Description.Features[^1].Values);
        predictor.Predict(
            new(
                3,
                [12, 12, 12],
                [
                    ["Brass", "BRASS", "brass"],
                ]
            ),
            out var probabilities
        );
        Assert.Single(probabilities.Chunk(2).Select(static row => MathF.Round(row[0], 5)).Distinct());
    }
}
