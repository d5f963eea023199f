using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using FlameEdge.Agent;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using MQTTnet;
using static FlameEdge.Cli.Tests.Fleet.BridgedSite;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>A fleet of <c>fleet init</c>. Two of its gateways are behind <c>bridge.conf</c> with TLS, and one of them has no data.</summary>
[Trait("group", "broker")]
public sealed class SecuredBridgeTests : IDisposable
{
    private const string Idle = "gw-1";
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task A_site_gets_only_its_own_messages_and_can_aggregate_for_others()
    {
        var made = await Outcome.OfAsync(
            "fleet",
            "init",
            "--folder",
            _folder["fleet"],
            "--agents",
            $"{Idle},press-1,press-2",
            "--broker",
            "mqtts://localhost"
        );
        Assert.True(made.Code == ExitCode.Ok, made.Error);
        await using var fleet = await StartSecuredAsync();
        var url = $"mqtts://localhost:{fleet.Port}";
        await using var north = await StartAsync(fleet, "press-1", _folder["fleet", "press-1"]);
        await using var south = await StartAsync(fleet, Idle, _folder["fleet", Idle]);
        ConcurrentQueue<MqttApplicationMessage> atSouth = [];
        ConcurrentQueue<MqttApplicationMessage> atNorth = [];
        using var southern = await BridgeQueueTests.ListenAsync(south.Broker, "#", atSouth);
        using var northern = await BridgeQueueTests.ListenAsync(north.Broker, "#", atNorth);
        await Eventually.HoldsAsync(() => IsConnected(atSouth) && IsConnected(atNorth));
        await using var first = new JoinedAgent("press-1", UrlOf(north.Broker), _folder["north"], s_sample, _log);
        await using var second = new JoinedAgent("press-2", url, _folder["direct"], s_sample, _log, "--config", ConfigurationOf("press-2"));
        using var stopping = new CancellationTokenSource();
        string[] serve = ["controller", "--state", _folder["state"], .. As("controller", url)];
        var controller = FlameEdgeHost.RunAsync(serve, null, null, _log, _log, stopping.Token);
        try
        {
            await LearnAsync("others", url);
            await CallAsync(url, "job", "show", "others", "--out", _folder["fetched"]);
            await using var idle = new JoinedAgent(Idle, UrlOf(south.Broker), _folder["south"], _folder["empty"], _log);

            // The task comes behind all that the fleet's broker has sent to this site.
            await Eventually.HoldsAsync(
                () => atSouth.Any(static message => message.Topic == $"flameedge/fleet/{Idle}/task"),
                _log.ToString
            );
            Assert.Empty(OfJobs(atSouth));

            await LearnAsync("far", url);

            Assert.Contains(OfJobs(atSouth), static levels => levels is [_, "data", "far", "param", _, "press-1", Idle, "aggregator_0"]);
            Assert.Contains(OfJobs(atNorth), static levels => levels is [_, "data", "far", "param", _, Idle, "press-1", _]);
            Assert.All(OfJobs(atSouth), static levels => Assert.True((levels[5] == Idle) != (levels[6] == Idle), string.Join('/', levels)));
            Assert.All(OfJobs(atNorth), static levels =>
                Assert.True((levels[5] == "press-1") != (levels[6] == "press-1"), string.Join('/', levels))
            );
            var doctor = await Outcome.OfAsync(["doctor", "--state", _folder["desk"], .. As("operator", url)]);
            Assert.Contains("problems: the controller lists none", doctor.Output, StringComparison.Ordinal);
        }
        finally
        {
            await stopping.CancelAsync();
            await controller;
        }
    }

    private static bool IsConnected(IEnumerable<MqttApplicationMessage> heard) =>
        heard.Any(static message => message.Topic == "flameedge/fleet/_bridge/alive" && message.ConvertPayloadToString() == "1");

    private static IEnumerable<string[]> OfJobs(IEnumerable<MqttApplicationMessage> heard) =>
        heard.Select(static message => message.Topic.Split('/')).Where(static levels => levels is [_, "data" or "here", ..]);

    // The paths in an agent's file count from the folder in which it starts.
    private string ConfigurationOf(string agent)
    {
        var configuration = JsonNode.Parse(File.ReadAllText(_folder["fleet", agent, "agent.json"]))!;
        configuration["policy"] = _folder["fleet", agent, "policy.json"];
        foreach (var key in new[] { "caFile", "certificateFile", "keyFile" })
        {
            configuration["broker"]![key] = _folder["fleet", agent, $"{configuration["broker"]![key]}"];
        }

        File.WriteAllText(_folder[$"{agent}.json"], configuration.ToJsonString());
        return _folder[$"{agent}.json"];
    }

    private string[] As(string member, string url) => ["--config", _folder["fleet", member, "flame-edge.json"], "--broker", url];

    private Task LearnAsync(string job, string url) =>
        CallAsync(
            url,
            "job",
            "submit",
            s_sample,
            "--watch",
            "--timeout",
            "120",
            "--set",
            $"job={job}",
            "--set",
            "datasets.presses.devices=[press-1, press-2]",
            "--set",
            "rounds={ count: 3, quorum: all }"
        );

    private async Task CallAsync(string url, params string[] command)
    {
        var outcome = await Outcome.OfAsync([.. command, .. As("operator", url)]);
        Assert.True(outcome.Code == ExitCode.Ok, $"{outcome}\n{_log}");
    }

    private Task<Mosquitto> StartSecuredAsync() =>
        Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = new(
                    _folder["fleet", "broker", "ca.pem"],
                    _folder["fleet", "broker", "broker.pem"],
                    _folder["fleet", "broker", "broker.key"]
                ),
                AsksForCertificates = true,
                AclFile = _folder["fleet", "broker", "acl"],
            }
        );
}
