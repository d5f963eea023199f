using System.Text.Json.Nodes;
using FlameEdge.Cli.Tests.Run;
using FlameEdge.Models;
using static System.FormattableString;

namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>Files of machines whose states lie far apart, and runs of <c>run --canoe</c> on them.</summary>
internal sealed class CanoeRuns : IDisposable
{
    private static readonly string[] s_states = ["ok", "leak", "worn"];
    private readonly PortableRandom _random = new(117);

    public OwnFiles Files { get; } = new();

    public string SavedJob => File.ReadAllText(Files.Job);

    public void Dispose() => Files.Dispose();

    /// <summary>Writes a file with one stretch after the other. Each state raises a sensor of its own.</summary>
    public string Machine(string name, params (string State, int Rows)[] stretches)
    {
        string[] states = [.. stretches.SelectMany(static stretch => Enumerable.Repeat(stretch.State, stretch.Rows))];
        return Files.Table(name, "heat,flow,noise,state", row => Row(states[row]), states.Length);
    }

    /// <summary>A press that has had no fault but a leak, and a lathe that has had no fault but wear.</summary>
    public string[] PressAndLathe() => [Machine("press.csv", ("ok", 100), ("leak", 60)), Machine("lathe.csv", ("ok", 100), ("worn", 60))];

    public Task<Outcome> TryAsync(params string[] args) => Outcome.OfAsync(["run", .. args, "--canoe", "--out", Files.Out]);

    /// <summary>A run that must succeed.</summary>
    public async Task<Outcome> RunAsync(params string[] args)
    {
        var run = await TryAsync(args);
        Assert.True(run.Code == ExitCode.Ok, run.Error + run.Output);
        return run;
    }

    public string ModelOf(int site) => Path.Combine(Files.Out, $"site_{site}", "predictor.onnx");

    /// <summary>Each class that a site has borrowed, as "worn from site_0".</summary>
    public IEnumerable<string> LoansOf(int site) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Files.Out, $"site_{site}", "site.json")))!["borrowed"]!
            .AsArray()
            .SelectMany(static loan => loan!["classes"]!.AsArray().Select(name => $"{name} from {loan["from"]}"))
            .Distinct();

    /// <summary>The class that a site's model gives to most of some new rows of a state.</summary>
    public async Task<string> UsualAnswerAsync(int site, string state)
    {
        var predicted = await Outcome.OfAsync("model", "predict", ModelOf(site), Machine($"new/{state}.csv", (state, 21)));
        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
        var lines = predicted.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return lines.Skip(1).CountBy(static line => line.Split(',')[4]).MaxBy(static answer => answer.Value).Key;
    }

    private string Row(string state)
    {
        var values = s_states.Select(one => Invariant($"{(one == state ? 8 : 0) + _random.Normal():0.000}"));
        return $"{string.Join(',', values)},{state}";
    }
}
