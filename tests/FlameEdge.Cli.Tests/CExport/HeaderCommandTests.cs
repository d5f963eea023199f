using static FlameEdge.Cli.Tests.CExport.MadeModels;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>What <c>model export</c> prints and refuses for a C header.</summary>
public sealed class HeaderCommandTests : Tool
{
    private string Header => Path.Combine(Folder, "model.h");

    [Fact]
    public async Task The_format_chooses_C_for_any_ending_and_the_tables_are_counted()
    {
        var output = await CTools.ToolAsync("model", "export", Untrained(Folder, Press), "--format", "c", "--output", $"{Header}.inc");

        // 186 weights and biases, 6 floats of scale, 5 pointers, and 31 bytes of names.
        Assert.Contains("flash: 819 bytes of tables", output, StringComparison.Ordinal);
        Assert.Contains("stack: about", output, StringComparison.Ordinal);
        Assert.True(File.Exists($"{Header}.inc"));
    }

    [Theory]
    [InlineData("standardize: local")]
    [InlineData("'tool' holds text")]
    [InlineData("fixed number of samples")]
    [InlineData("'scale'")]
    [InlineData("pictures")]
    [InlineData("Conv, MaxPool")]
    public async Task What_a_header_cannot_hold_is_named_and_no_file_is_written(string named)
    {
        var data = named switch
        {
            "standardize: local" => Press with { Standardize = "local" },
            "'tool' holds text" => Press with
            {
                Features =
                [
                    new()
                    {
                        Column = "tool",
                        Kind = "category",
                        Values = ["a", "b"],
                    },
                ],
            },
            "fixed number of samples" => Press with { Window = new(8) },
            "'scale'" => Press with { Scale = -1 },
            _ => Press with { Shape = [1, 28, 28], Features = [], Standardize = "none" },
        };
        var predictor = Untrained(Folder, data, named == "Conv, MaxPool" ? new() { Kind = "lenet" } : Network);

        (await Outcome.OfAsync("model", "export", predictor, "--output", Header)).IsRefusal(ExitCode.BadData, named);
        Assert.False(File.Exists(Header));
    }

    [Theory]
    [InlineData("--name 2nd", ExitCode.BadJob, "C identifier")]
    [InlineData("--name my-model", ExitCode.BadJob, "C identifier")]
    [InlineData("--name press --format onnx", ExitCode.BadJob, "no effect")]
    [InlineData("--parameters model.parameters", ExitCode.BadJob, "predictor.onnx")]
    [InlineData("--leaves int16", ExitCode.BadData, "only trees")]
    public async Task A_wrong_option_is_explained(string words, int code, string named)
    {
        var outcome = await Outcome.OfAsync(["model", "export", Untrained(Folder, Press), "--output", Header, .. words.Split(' ')]);

        outcome.IsRefusal(code, named);
        Assert.False(File.Exists(Header));
    }
}
