using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Output;

[Trait("group", "broker")]
public sealed class PlainOutputTests : Tool
{
    private const string Odd = "\e]0;x\a\u009b2J\u202e";

    [Fact]
    public async Task Names_of_a_job_and_its_data_reach_no_terminal_with_their_control_characters()
    {
        var rows = Write("rows.csv", $"heat{Odd},state\n1,cold\n2,cold\n90,{Odd}hot\n91,{Odd}hot\n");
        var job = Write(
            "job.yaml",
            """
            job: "oven \e[2J"
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: oven, path: rows.csv, label: state, standardize: pooled }]
            model: { kind: softmax }
            rounds: { count: 1 }
            """
        );
        var results = Path.Combine(Folder, "out");

        var run = await Outcome.OfAsync("run", job, "--out", results);
        var predicted = await Outcome.OfAsync("model", "predict", Path.Combine(results, "predictor.onnx"), rows);
        var refused = await Outcome.OfAsync("job", "validate", $"{Odd}.yaml");

        Assert.All([run.Output + run.Error, predicted.Error, refused.Error], text =>
        {
            Assert.Contains("]0;x", text, StringComparison.Ordinal);
            Assert.All(["\e]", "\e[2J", "\a", "\u009b", "\u202e"], code => Assert.DoesNotContain(code, text, StringComparison.Ordinal));
        });
        Assert.Contains($"90,\"{Odd}hot\",", predicted.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Cells_are_made_in_one_place()
    {
        var folder = Path.Combine(SharedData.RepositoryRoot, "src", "FlameEdge.Cli");
        var files = Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories);

        var escaping = files.Where(static file => File.ReadAllText(file).Contains("Markup.Escape", StringComparison.Ordinal));

        Assert.Equal(["Terminal.cs"], escaping.Select(Path.GetFileName));
    }
}
