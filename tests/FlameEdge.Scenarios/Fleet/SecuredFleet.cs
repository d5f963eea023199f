using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>
/// Five agents on mosquitto with mutual TLS and generated rights, one of them fresh from the box, and a job run on them; shared by the
/// tests of a class.
/// </summary>
public sealed class SecuredFleet : IAsyncLifetime
{
    /// <summary>The job that all five run.</summary>
    public const string Job = "plant";

    /// <summary>The agent that is told from afar what it has on board.</summary>
    public const string Fresh = "gw-4";

    /// <summary>Its text.</summary>
    public const string Text = """
        {
          "job": "plant", "seed": 3,
          "topology": {
            "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
            "channels": [ { "name": "param", "pair": ["trainer", "aggregator"] } ]
          },
          "datasets": [
            { "name": "machine-0", "format": "vibration", "generator": { "sites": 5, "site": 0, "windows": 60 }, "standardize": "local", "agents": "gw-0" },
            { "name": "machine-1", "format": "vibration", "generator": { "sites": 5, "site": 1, "windows": 60 }, "standardize": "local", "agents": "gw-1" },
            { "name": "machine-2", "format": "vibration", "generator": { "sites": 5, "site": 2, "windows": 60 }, "standardize": "local", "agents": "gw-2" },
            { "name": "machine-3", "format": "vibration", "generator": { "sites": 5, "site": 3, "windows": 60 }, "standardize": "local", "agents": "gw-3" },
            { "name": "lines", "onBoard": "line-*" },
            { "name": "test", "format": "vibration", "generator": { "sites": 5, "windows": 20, "site": -1, "test": 1 }, "standardize": "local" }
          ],
          "evaluation": "test",
          "model": { "kind": "mlp", "hidden": [12] },
          "training": { "learningRate": 0.05, "epochs": 1, "batchSize": 16 },
          "rounds": { "count": 3, "quorum": "all", "deadline": "120s", "patience": "120s" }
        }
        """;

    private const string FreshConfig =
        """{"datasets":[{"name":"line-4","format":"vibration","generator":{"sites":5,"site":4,"windows":60},"standardize":"local"}]}""";

    private static readonly string[] s_agents = ["gw-0", "gw-1", "gw-2", "gw-3", Fresh];
    private FleetIdentities? _identities;
    private TemporaryFolder? _folder;
    private Mosquitto? _broker;
    private FleetBench? _bench;
    private PlainClient? _observer;

    /// <summary>What <c>job watch</c> wrote, and its exit code.</summary>
    internal (int Code, string Output) Watched { get; private set; }

    internal FleetIdentities Identities => _identities!; // Set before any test.

    internal FleetBench Bench => _bench!; // As above.

    internal Mosquitto Broker => _broker!; // As above.

    /// <summary>A plain client that may read and write everything, and has heard everything from the broker's start on.</summary>
    internal PlainClient Observer => _observer!; // As above.

    public async ValueTask InitializeAsync()
    {
        await BringUpAsync();
        await RunJobAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await (_observer?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_bench?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_broker?.DisposeAsync() ?? ValueTask.CompletedTask);
        _identities?.Dispose();
        _folder?.Dispose();
    }

    private async Task BringUpAsync()
    {
        _identities = await FleetIdentities.MakeAsync([.. s_agents, "gw-9", "controller", "operator", "observer"]);
        _folder = new TemporaryFolder();
        var job = _folder["plant.json"];
        await File.WriteAllTextAsync(job, Text);
        var (code, _, error) = await Command.CallAsync(
            "topology",
            "acl",
            "--agents",
            string.Join(',', [.. s_agents, "gw-9"]),
            "--controllers",
            "controller",
            "--operators",
            "operator",
            "--broker-type",
            "mosquitto",
            "--out",
            _folder["acl"]
        );
        Assert.True(code == ExitCode.Ok, error);
        await File.AppendAllTextAsync(_folder["acl"], "\nuser observer\ntopic readwrite #\ntopic read $SYS/#\n");
        _broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = _identities.FilesOf("broker"),
                AsksForCertificates = true,
                AclFile = _folder["acl"],
            }
        );
        _observer = await PlainClient.ConnectAsync(_broker.Port, "plain-observer", _identities.FilesOf("observer"));
        await _observer.SubscribeAsync("#");
        _bench = await FleetBench.StartAsync(_broker, _identities);
    }

    private async Task RunJobAsync()
    {
        Bench.StartController();
        foreach (var agent in s_agents)
        {
            Bench.StartAgent(agent);
        }

        await Bench.ReadyAsync(s_agents);

        // Nothing but MQTT: as mosquitto_pub -r would.
        await Observer.PublishAsync($"flameedge/fleet/{Fresh}/config", FreshConfig, retain: true);
        await Observer.UntilAsync(
            message => message.Topic == $"flameedge/fleet/{Fresh}/birth" && message.Text.Contains("line-4", StringComparison.Ordinal),
            "the fresh agent to announce its dataset"
        );
        await Bench.SubmitAsync(Text);
        var (code, output, _) = await Bench.CallAsync("job", "watch", Job);
        Watched = (code, output);
        await Bench.UntilAsync(Job, JobPhase.Completed);
    }
}
