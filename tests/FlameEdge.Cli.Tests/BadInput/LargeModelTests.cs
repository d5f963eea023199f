namespace FlameEdge.Cli.Tests.BadInput;

public sealed class LargeModelTests : Tool
{
    // One feature, two classes: (1 + 1) h + (h + 1) h + (h + 1) 2 parameters, and 16 bytes for each.
    [Theory]
    [InlineData("1000000", "1000005000002 parameters", "16000080 MB")]
    [InlineData("60000", "3600300002 parameters", "57604 MB")]
    [Trait("group", "broker")]
    public async Task Validate_and_run_refuse_it_with_its_figures(string width, string parameters, string memory)
    {
        var job = Job("rows.csv", width);

        (await Outcome.OfAsync("job", "validate", job)).IsRefusal(ExitCode.BadJob, "job.yaml:6:", parameters, memory);
        var run = await Outcome.OfAsync("run", job, "--out", Path.Combine(Folder, "out"));

        Assert.Equal(ExitCode.BadJob, run.Code);
        Assert.Contains(parameters, run.LastLine, StringComparison.Ordinal);
        run.ShowsNoInsides();
    }

    [Fact]
    public async Task A_model_beyond_an_onnx_file_is_refused_with_any_memory()
    {
        var outcome = await Outcome.OfAsync("job", "validate", Job("rows.csv", "24000"));

        Assert.Contains("576120002 parameters", outcome.LastLine, StringComparison.Ordinal);
        outcome.ShowsNoInsides();
    }

    [Fact]
    public async Task Without_its_data_only_an_impossible_model_is_refused()
    {
        (await Outcome.OfAsync("job", "validate", Job("device/rows.csv", "60000"))).IsRefusal(ExitCode.BadJob, "at most 2147483647");
        Assert.Equal(ExitCode.Ok, (await Outcome.OfAsync("job", "validate", Job("device/rows.csv", "20000"))).Code);
    }

    private string Job(string path, string width)
    {
        Write("rows.csv", "heat,state\n1,cold\n90,hot\n");
        return Write(
            "job.yaml",
            $$"""
            job: large
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: oven, path: {{path}}, label: state }]
            model: { kind: mlp, hidden: [{{width}}, {{width}}] }
            rounds: { count: 1 }
            """
        );
    }
}
