using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.BadInput;

/// <summary>A job in two processes, whose aggregator loses the broker just before it announces the end.</summary>
[Trait("group", "broker")]
public sealed class MissedEndTests
{
    [Fact]
    public async Task The_aggregator_waits_for_the_broker_and_the_trainers_end_well()
    {
        using var bench = new Bench();
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Port);
        await using var output = new TestOutput();
        await using var cutting = new CuttingOutput(output, line);

        var trainers = Outcome.OfAsync(Run(bench, broker.Port, "trainer_0", "trainer_1"));
        var top = FlameEdgeHost.RunAsync(Run(bench, line.Port, "aggregator_0"), null, null, cutting, cutting, CancellationToken.None);
        await Eventually.HoldsAsync(() => top.IsCompleted || $"{output}".Contains("s for the broker", StringComparison.Ordinal));
        Assert.False(top.IsCompleted, $"{output}");
        line.Restore();

        Assert.Equal(ExitCode.Ok, await top);
        var ended = await trainers;
        Assert.True(ended.Code == ExitCode.Ok, ended.Error);
        Assert.Contains("no message about it: completed after round 2", ended.Output, StringComparison.Ordinal);
    }

    private static string[] Run(Bench bench, int port, params string[] workers) =>
        [
            "run",
            bench["job.yaml"],
            .. $"--broker mqtt://127.0.0.1:{port} --set backend=mqtt --set rounds.deadline=5m --set rounds.patience=5m".Split(' '),
            "--out",
            bench[workers[0]],
            .. workers.SelectMany(static worker => new[] { "--worker", worker }),
        ];

    // The aggregator reports its last round before it sends the end.
    private sealed class CuttingOutput(TestOutput output, TcpProxy line) : TextWriter
    {
        public override Encoding Encoding => output.Encoding;

        public override void Write(char value) => output.Write(value);

        public override void WriteLine(string? value)
        {
            output.WriteLine(value);
            if (value?.Contains("round 2/2", StringComparison.Ordinal) is true)
            {
                line.Cut(staysDown: true);
            }
        }
    }
}
