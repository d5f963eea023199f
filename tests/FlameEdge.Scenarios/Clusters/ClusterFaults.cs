using System.Globalization;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;
using FlameEdge.Testing.Clusters;

namespace FlameEdge.Scenarios.Clusters;

/// <summary>Started by <c>./test long cluster-faults</c>: each node is killed or silenced, and a table shows the pauses.</summary>
public sealed class ClusterFaults
{
    private static readonly TimeSpan s_goal = TimeSpan.FromSeconds(15);

    // A program needs 8 s to notice a silent node. Only then does the same happen as after a kill.
    private static readonly TimeSpan s_silentLimit = s_goal + TimeSpan.FromSeconds(8);

    private static int Times => int.Parse(Setting("FLAMEEDGE_CLUSTER_TIMES") ?? "1", CultureInfo.InvariantCulture);

    [Theory(Explicit = true)]
    [Trait("long", "cluster-nats")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task NATS_goes_on_without_each_of_its_nodes(bool isSilent)
    {
        await using var cluster = new NatsCluster();
        await cluster.StartAsync();
        await using var fleet = await ClusterFleet.StartAsync(cluster);
        await MeasureAsync("NATS", fleet, InTurn(cluster), isSilent);
    }

    [Fact(Explicit = true)]
    [Trait("long", "cluster-secured")]
    public async Task NATS_does_so_with_signed_messages_and_generated_rights()
    {
        string[] others = ["controller", "operator", "observer", "person", ClusterSensor.Name];
        using var identities = await FleetIdentities.MakeAsync([.. ClusterFleet.Agents, .. others]);
        using var folder = new TemporaryFolder();
        var (code, _, error) = await Command.CallAsync(
            "topology",
            "acl",
            "--agents",
            string.Join(',', ClusterFleet.Agents),
            "--controllers",
            "controller",
            "--operators",
            "operator,observer",
            "--people",
            "person",
            "--telemetry",
            "plant/#",
            "--sensors",
            ClusterSensor.Name,
            "--sensor-topics",
            "plant/%u",
            "--sensor-topics",
            $"{ClusterSensor.Prefix}/fleet/%u/alive",
            "--broker-type",
            "nats",
            "--out",
            folder["acl.conf"]
        );
        Assert.True(code == ExitCode.Ok, error);
        await using var cluster = new NatsCluster(identities.FilesOf("broker"), folder["acl.conf"]);
        await cluster.StartAsync();
        await using var fleet = await ClusterFleet.StartAsync(cluster, identities);
        await MeasureAsync("NATS, secured", fleet, InTurn(cluster), isSilent: false);
    }

    // The load balancer takes the first node that is there, and stays with it.
    [Fact(Explicit = true)]
    [Trait("long", "cluster-rabbitmq")]
    public async Task RabbitMQ_goes_on_without_its_active_node_and_stays_together_when_that_returns()
    {
        await using var cluster = new RabbitMqCluster(Setting("FLAMEEDGE_RABBITMQ") ?? "/usr/sbin");
        await cluster.StartAsync();
        await using var fleet = await ClusterFleet.StartAsync(cluster);
        var nodes = string.Join(',', cluster.Nodes.Select(static node => $"mqtt://127.0.0.1:{node.Port}"));
        var (_, output, _) = await Command.CallAsync("doctor", "--broker", nodes, "--state", fleet.Bench.PathOf("doctor"));
        Assert.Contains($"is missing at 127.0.0.1:{cluster.Nodes[1].Port}, as with RabbitMQ", output, StringComparison.Ordinal);
        var active = Enumerable.Range(0, Times * BrokerCluster.Size).Select(turn => cluster.Nodes[turn % 2]);
        await MeasureAsync("RabbitMQ behind haproxy", fleet, active, isSilent: false);
    }

    private static string? Setting(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? text : null;

    private static IEnumerable<ClusterProcess> InTurn(BrokerCluster cluster) =>
        Enumerable.Repeat(cluster.Nodes, Times).SelectMany(static nodes => nodes);

    private static async Task MeasureAsync(string name, ClusterFleet fleet, IEnumerable<ClusterProcess> nodes, bool isSilent)
    {
        List<(TimeSpan Job, TimeSpan Monitor)> pauses = [];
        try
        {
            foreach (var node in nodes)
            {
                var requireHelp = await ClusterCanoe.StartAsync(fleet.Bench);
                pauses.Add(await fleet.OutliveAsync(isSilent ? node.SilenceAsync : node.KillAsync));
                await fleet.Sensor.TestAsync();
                await requireHelp();
                await (isSilent ? node.ResumeAsync() : node.StartAgainAsync());
                await fleet.UntilAcceptsAsync(node);
                await fleet.DeleteAsync();
                await fleet.DeleteAsync(ClusterCanoe.Name);
            }
        }
        finally
        {
            if (Setting("FLAMEEDGE_CLUSTER_LOG") is { } log)
            {
                await File.AppendAllTextAsync(log, fleet.Bench.History);
            }
        }

        var job = pauses.ConvertAll(static pause => pause.Job);
        var monitor = pauses.ConvertAll(static pause => pause.Monitor);
        var late = pauses.Count(static pause => pause.Job > s_goal || pause.Monitor > s_goal);
        var row = $"| {name} | {(isSilent ? "silent" : "killed")} | {pauses.Count} | {Spread(job)} | {Spread(monitor)} | {late} |";
        TestContext.Current.TestOutputHelper?.WriteLine(row);
        Assert.True(job.Concat(monitor).Max() <= (isSilent ? s_silentLimit : s_goal), row);
    }

    private static string Spread(List<TimeSpan> times) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{times.Order().ElementAt(times.Count / 2).TotalSeconds:0.0} | {times.Max().TotalSeconds:0.0}"
        );
}
