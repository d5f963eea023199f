using FlameEdge.Agent;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The fleet's problems in <c>doctor</c> and in the client.</summary>
[Trait("group", "broker")]
public sealed class ProblemVerbTests
{
    private const string Job = """
        { "job": "wear", "fleet": { "patience": "1s" }, "datasets": [{ "name": "rows" }], "rounds": { "count": 1 },
          "model": { "kind": "softmax", "input": [2], "classes": 2 },
          "topology": { "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],
            "channels": [{ "name": "param", "pair": ["trainer", "aggregator"] }] } }
        """;

    [Fact]
    public async Task A_refused_job_and_a_dead_controller_are_bad_and_other_faults_keep_their_exit_code()
    {
        var token = TestContext.Current.CancellationToken;
        using var folder = new TemporaryFolder();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(token);
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var url = broker.Uri.OriginalString;
        string[] start = ["controller", "--broker", url, "--state", folder["controller"]];
        var controller = ClockedProgram.RunAsync(start, TimeProvider.System, new TestOutput(), stopping.Token);
        await using var client = new FlameEdgeClient(
            new FlameEdgeClientOptions { Mqtt = { Broker = broker.Uri }, Timeout = Eventually.Limit }
        );
        await client.SubmitTextAsync(Job, cancellationToken: token);
        await Eventually.HoldsAsync(async () => await client.ListProblemsAsync(token) is { Problems: [{ Job: "wear" }], Doubt: null });

        var refused = await DoctorAsync(folder["doctor"]);
        await stopping.CancelAsync();
        await controller;
        var dead = await DoctorAsync(folder["doctor"]);
        await File.WriteAllTextAsync(folder["file"], string.Empty, token);
        var both = await DoctorAsync(folder["file"]);

        Assert.Equal((ExitCode.JobFailed, ExitCode.TimedOut, ExitCode.BadState), (refused.Code, dead.Code, both.Code));
        Assert.Matches("BAD  job wear: the job was refused: .*'flame-edge job stop wear'", refused.Output);
        Assert.Contains("BAD  controller: 'controller' is not connected; start it again", dead.Output, StringComparison.Ordinal);
        Assert.Contains(
            "note problems: without a controller, the list of problems may be out of date",
            dead.Output,
            StringComparison.Ordinal
        );

        Task<Outcome> DoctorAsync(string state) => Outcome.OfAsync("doctor", "--broker", url, "--state", state);
    }
}
