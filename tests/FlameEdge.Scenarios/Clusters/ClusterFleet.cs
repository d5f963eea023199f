using System.Diagnostics;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Scenarios.Kill;
using FlameEdge.Testing;
using FlameEdge.Testing.Clusters;

namespace FlameEdge.Scenarios.Clusters;

/// <summary>A controller and three agents with default settings at a cluster. Each agent begins at another node.</summary>
internal sealed class ClusterFleet(BrokerCluster cluster, FleetIdentities? identities, FleetBench fleet, ClusterSensor sensor)
    : IAsyncDisposable
{
    /// <summary>The agents. The first one has the monitor.</summary>
    public static readonly string[] Agents = ["gw-0", "gw-1", "gw-2"];

    // A round that was under way at the fault may end without the node, and the report of another one may come late.
    private const int RoundsThatProve = 3;

    private static readonly KillJob s_job = KillJob.OnFleet(Agents.Length, rounds: 60, TimeSpan.FromMinutes(1), "on-cluster");

    public FleetBench Bench => fleet;

    public ClusterSensor Sensor => sensor;

    private int Round => fleet.RoundOf(s_job.Name);

    /// <summary>Starts all programs at a cluster that runs.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="identities">The certificates of a secured fleet; null for an open one.</param>
    public static async Task<ClusterFleet> StartAsync(BrokerCluster cluster, FleetIdentities? identities = null)
    {
        var fleet = await FleetBench.StartAsync(cluster, identities);
        var started = new ClusterFleet(
            cluster,
            identities,
            fleet,
            await ClusterSensor.StartAsync(name => FleetBench.OptionsOf(cluster, identities, name))
        );
        try
        {
            await started.StartProgramsAsync();
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a job across a fault, and demands the bits of an undisturbed run.</summary>
    /// <returns>The time until rounds went on, and the longest time in which the monitor had no window.</returns>
    public async Task<(TimeSpan Job, TimeSpan Monitor)> OutliveAsync(Func<Task> fault)
    {
        var expected = await Undisturbed.Of(s_job);
        var former = fleet.StatusOf(s_job.Name)?.Generation;
        await fleet.SubmitAsync(s_job.Text);
        await fleet.UntilAsync((_, _) => Round > 0 && fleet.StatusOf(s_job.Name)?.Generation != former, "a round");

        var since = TimeProvider.System.GetUtcNow();
        var start = Stopwatch.GetTimestamp();
        await fault();
        var round = Round;
        Assert.True(round + RoundsThatProve < s_job.Rounds, $"The job was at round {round} before the fault.\n{fleet.History}");
        await fleet.UntilAsync((_, _) => Round >= round + RoundsThatProve || fleet.IsOver(s_job.Name), "further rounds");
        var pause = Stopwatch.GetElapsedTime(start);

        await fleet.UntilAsync(s_job.Name, JobPhase.Completed);
        Undisturbed.RequireSame(expected, fleet.ResultOf(s_job.Name), fleet.History);
        Assert.Empty(fleet.Twice);
        return (pause, await sensor.LongestGapAsync(since));
    }

    /// <summary>Deletes a job, so that it can run again.</summary>
    public async Task DeleteAsync(string? job = null)
    {
        var (code, _, error) = await fleet.CallAsync("job", "delete", job ?? s_job.Name, "--timeout", "60");
        Assert.True(code == ExitCode.Ok, $"{error}\n{fleet.History}");
    }

    /// <summary>Waits until a node accepts programs.</summary>
    public async Task UntilAcceptsAsync(ClusterProcess node)
    {
        var options = FleetBench.OptionsOf(cluster, identities, "operator");
        options.Broker = new UriBuilder(options.Broker) { Port = node.Port }.Uri;
        options.OtherBrokers = [];
        options.IsVisit = true;
        await using var visit = await MqttSession.ConnectAsync(options, new("operator"));
    }

    public async ValueTask DisposeAsync()
    {
        await sensor.DisposeAsync();
        await fleet.DisposeAsync();
    }

    private async Task StartProgramsAsync()
    {
        foreach (var node in cluster.Nodes)
        {
            await UntilAcceptsAsync(node);
        }

        fleet.StartController();
        await File.WriteAllTextAsync(fleet.PathOf("monitor.json"), ClusterSensor.Configuration);
        var addresses = fleet.Url.Split(',');
        foreach (var (place, agent) in Agents.Index())
        {
            var first = place % addresses.Length;
            string[] monitor = place == 0 ? ["--config", fleet.PathOf("monitor.json")] : [];
            string[] balanced = addresses.Length == 1 ? ["--cluster"] : [];
            fleet.StartAgent(agent, string.Join(',', addresses[first..].Concat(addresses[..first])), [.. monitor, .. balanced]);
        }

        await fleet.ReadyAsync(Agents);
        await sensor.DeviceAsync(static device => device.State.Heard is not null);
    }
}
