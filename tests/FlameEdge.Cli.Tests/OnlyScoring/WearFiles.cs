using FlameEdge.Cli.Tests.Run;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>Tables whose current shows the state, and jobs for them.</summary>
public abstract class WearFiles : IDisposable
{
    protected const string Flat = """
        { roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }], channels: [{ name: c, pair: [trainer, aggregator] }] }
        """;

    protected const string Tiers = """
        { roles: [{ name: trainer, isDataConsumer: true }, { name: middle }, { name: top }],
          channels: [{ name: low, pair: [trainer, middle] }, { name: high, pair: [middle, top] }] }
        """;

    protected const string Ring = """
        { roles: [{ name: t, isDataConsumer: true }], channels: [{ name: c, pair: [t, t], funcTags: { t: [ring_allreduce] } }] }
        """;

    private protected OwnFiles Files { get; } = new();

    public void Dispose()
    {
        Files.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>A table with 100 rows for each name. The names stand for 5, 10 and 15 A, and then for 15 A again.</summary>
    protected string Table(string name, params string[] states) =>
        Files.Table(
            name,
            "amps,heat,state",
            row => $"{5 + (5 * Math.Min(2, row % states.Length))}.{row % 7},{40 + (row % 11)}.5,{states[row % states.Length]}",
            100 * states.Length
        );

    /// <summary>Two classes are swapped, and the third has half of the rows. So the first model has an accuracy of 0.5.</summary>
    protected string Month(string name = "month.csv") => Table(name, "worn", "ok", "broken", "broken");

    /// <summary>Learns a model that is always right, into the folder <c>first</c>.</summary>
    protected Task LearnAsync(string kind = "softmax") =>
        RunAsync(
            "first",
            Table("year.csv", "ok", "worn", "broken"),
            "--label",
            "state",
            "--set",
            $"model.kind={kind}",
            "--set",
            "rounds.count=10"
        );

    protected async Task<(JobResult Result, string Output)> RunAsync(string folder, params string[] args)
    {
        var run = await Outcome.OfAsync(["run", .. args, "--out", Files[folder]]);
        Assert.True(run.Code == ExitCode.Ok, run.Error + run.Output);
        return (JobResult.Read(Files[$"{folder}/result.json"]), run.Output);
    }

    /// <summary>A job for two gateways that each have a <see cref="Month"/>.</summary>
    protected string Job(string topology, string file, int rounds, string standardize = "pooled")
    {
        Month("a.csv");
        Month("b.csv");
        return Files.Write(
            "job.yaml",
            $$"""
            job: wear
            topology: {{topology}}
            datasets: [{ name: all, devices: [a, b], path: '{device}.csv', label: state, holdOut: 20%, standardize: {{standardize}} }]
            model: { kind: onnx, path: first/{{file}} }
            rounds: { count: {{rounds}}, deadline: 10m, patience: 10m }
            """
        );
    }
}
