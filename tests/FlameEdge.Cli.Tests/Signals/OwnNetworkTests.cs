using FlameEdge.Cli.Run;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Planning;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>When <c>run</c> takes the tool's pretrained network, and how it gives a network a new last layer.</summary>
[Trait("group", "all")]
public sealed class OwnNetworkTests : IDisposable
{
    private const string Solved = "model.lastLayer=solved";

    private readonly MadeSites _sites = new();

    private static string Network => Path.Combine(AppContext.BaseDirectory, OwnNetwork.FileName);

    public void Dispose() => _sites.Dispose();

    [Fact]
    public async Task Enough_pictures_are_learned_on_the_network_and_the_run_names_the_other_way()
    {
        var run = await _sites.RunAsync(_sites.Pictures("site-1", NetworkChoice.ClassesFrom));

        Assert.Contains("add --set model.kind=trees", run.Output, StringComparison.Ordinal);
        Assert.Contains($"path: {OwnNetwork.FileName}, lastLayer: solved", _sites.SavedJob, StringComparison.Ordinal);
        Assert.DoesNotContain("standardize", _sites.SavedJob, StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000", (await _sites.PredictAsync(_sites.Pictures("new", 4))).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Few_pictures_keep_the_texture_and_the_run_names_the_other_way()
    {
        var run = await _sites.RunAsync(_sites.Pictures("site-1", 10));

        Assert.Contains($"add --set {Solved}", run.Output, StringComparison.Ordinal);
        Assert.Contains("features: texture", _sites.SavedJob, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(_sites.Out, OwnNetwork.FileName)));
    }

    [Fact]
    public async Task The_results_hold_the_network_and_its_licence_so_the_saved_job_runs_after_a_move()
    {
        await _sites.RunAsync(_sites.Pictures("site-1", 10), "--set", Solved);
        var learned = (string?)_sites.LastRound["model"];
        Directory.Move(_sites.Out, _sites["moved"]);

        await _sites.RunAsync(_sites["moved/job.yaml"]);

        Assert.Equal(learned, (string?)_sites.LastRound["model"]);
        Assert.Contains("MIT License", File.ReadAllText(_sites["moved/resnet18-3.NOTICE.txt"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_began_on_the_texture_is_resumed_on_it()
    {
        var site = _sites.Pictures("site-1", NetworkChoice.ClassesFrom);
        await _sites.RunAsync(site, "--set", "model.kind=trees");
        var learned = (string?)_sites.LastRound["model"];

        await _sites.RunAsync(site, "--resume");

        Assert.Equal(learned, (string?)_sites.LastRound["model"]);
    }

    [Fact]
    public async Task A_run_that_began_with_an_unscaled_layer_is_resumed_with_it()
    {
        string[] command = [_sites.Pictures("site-1", 10), "--model", _sites.Write("net.onnx", OnnxBytes.Linear([1, 8, 8], [64]))];
        await _sites.RunAsync([.. command, .. Sets("model.newLastLayer=true", "model.trainLast=1", "training.learningRate=0.02")]);
        var learned = (string?)_sites.LastRound["model"];

        await _sites.RunAsync([.. command, "--resume"]);

        Assert.Equal(learned, (string?)_sites.LastRound["model"]);
    }

    [Theory]
    [InlineData("lastLayer: solved", "solved from sums")]
    [InlineData("(?s)lastLayer: scaled.*learningRate: 0.002", "a value of --set needs them", "rounds.count=2")]
    public async Task A_users_network_is_solved_unless_a_setting_needs_gradient_steps(string saved, string printed, params string[] sets)
    {
        var network = _sites.Write("net.onnx", File.ReadAllBytes(Network));

        var run = await _sites.RunAsync([_sites.Pictures("site-1", 10), "--model", network, .. Sets(sets)]);

        Assert.Matches(saved, _sites.SavedJob);
        Assert.Contains(printed, run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_that_was_solved_on_the_network_is_solved_again_and_not_ruined_by_gradient_steps()
    {
        var site = _sites.Pictures("site-1", 10);
        await _sites.RunAsync(site, "--set", Solved);
        var learned = (string?)_sites.LastRound["model"];
        Directory.Move(_sites.Out, _sites["first"]);

        await _sites.RunAsync(site, "--model", _sites["first/model.onnx"]);

        Assert.Equal(learned, (string?)_sites.LastRound["model"]);
    }

    [Fact]
    public void A_tool_without_the_file_names_it_and_leaves_the_pictures_to_the_texture()
    {
        var site = _sites.Pictures("site-1", 2);
        var job = new JobOutline([site], "", new() { Kind = "cnn" }) { Format = SampleFormats.Pictures };
        var choice = new NetworkChoice(new(site), new([], new(), Encoding: null));
        List<string> decisions = [];

        Assert.Null(choice.Choose(job, NetworkChoice.ClassesFrom, decisions));
        Assert.Contains($"{Path.Combine(site, OwnNetwork.FileName)} is missing", Assert.Single(decisions), StringComparison.Ordinal);
    }

    [Fact]
    public void The_network_adds_at_most_15_MB_to_the_tool() => Assert.InRange(new FileInfo(Network).Length, 1, 15_000_000);

    private static IEnumerable<string> Sets(params string[] sets) => sets.SelectMany(static set => new[] { "--set", set });
}
