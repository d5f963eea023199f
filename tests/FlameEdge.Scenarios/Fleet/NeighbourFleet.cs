using FlameEdge.Models.Loops;
using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>Four gateways and a controller on mosquitto with generated rights. A fifth gateway is idle, and subscribes to <c>#</c>.</summary>
public sealed class NeighbourFleet : IAsyncLifetime
{
    /// <summary>The gateway without a part in any job.</summary>
    public const string Idle = "idle";

    private readonly TemporaryFolder _folder = new();
    private FleetIdentities? _identities;
    private Mosquitto? _broker;

    public static IReadOnlyList<string> Agents { get; } = ["gw-0", "gw-1", "gw-2", "gw-3"];

    // These three are set before any test.
    internal FleetBench Bench { get; private set; } = null!;

    /// <summary>A client that may read and write everything.</summary>
    internal PlainClient Observer { get; private set; } = null!;

    /// <summary>A client with the certificate of the idle gateway.</summary>
    internal PlainClient Neighbour { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        _identities = await FleetIdentities.MakeAsync([.. Agents, Idle, "controller", "operator", "observer"]);
        var rights = AccessRules.For(
            new AccessRequest
            {
                Agents = [.. Agents.Append(Idle).Select(static name => new AgentId(name))],
                Controllers = [new("controller")],
                Operators = [new("operator")],
            }
        );
        await File.WriteAllTextAsync(_folder["acl"], $"{new MosquittoAccess().Write(rights)}\nuser observer\ntopic readwrite #\n");
        _broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = _identities.FilesOf("broker"),
                AsksForCertificates = true,
                AclFile = _folder["acl"],
            }
        );
        Observer = await ListenAsync("observer");
        Neighbour = await ListenAsync(Idle);
        Bench = await FleetBench.StartAsync(_broker, _identities);
        Bench.StartController();
        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = [0.1f, 0.1f] }).Save(Bench.PathOf("first.safetensors"));
        foreach (var (site, agent) in Agents.Index())
        {
            await StartAgentAsync(agent, site);
        }

        await Bench.ReadyAsync([.. Agents]);

        async Task<PlainClient> ListenAsync(string name)
        {
            var client = await PlainClient.ConnectAsync(_broker.Port, $"{name}_plain", _identities.FilesOf(name));
            await client.SubscribeAsync("#");
            return client;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in new IAsyncDisposable?[] { Neighbour, Observer, Bench, _broker }.OfType<IAsyncDisposable>())
        {
            await part.DisposeAsync();
        }

        _identities?.Dispose();
        _folder.Dispose();
    }

    private async Task StartAgentAsync(string agent, int site)
    {
        Directory.CreateDirectory(Bench.PathOf(agent, "data"));
        var rows = Corners.Csv($"rows-{site}", site == 0 ? [0, 1] : [0, 1, 2], after: 100);
        await File.WriteAllTextAsync(Bench.PathOf(agent, "data", $"rows-{site}.csv"), rows);
        await File.WriteAllTextAsync(Bench.PathOf(agent, "data", $"{agent}.rows"), "20");
        var script = Command.Repository("tests", "python", "pull.py");
        Bench.StartAgent(agent, Bench.Url, "--set", $$"""trainers=[{ "name": "mine", "command": ["/usr/bin/python3", "{{script}}"] }]""");
    }
}
