using FlameEdge.Control.Jobs;
using FlameEdge.Scenarios.Kill;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>
/// The same fleet at brokers that know MQTT 3.1.1 only, each with a quirk of its own: by certificate, with no more than the generated
/// rights, and with a controller that dies in the middle.
/// </summary>
[Trait("group", "all")]
public sealed class OtherBrokerTests : IDisposable
{
    private static readonly string[] s_agents = ["gw-0", "gw-1", "gw-2"];
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task NATS_carries_a_fleet()
    {
        using var identities = await IdentitiesAsync();
        await using var broker = await NatsServer.StartAsync(identities.FilesOf("broker"));
        var job = await JobAsync("nats");
        await CallAsync("nats", "--out", _folder["acl.conf"]);
        await broker.ReloadAsync(await File.ReadAllTextAsync(_folder["acl.conf"]));
        await RunAsync(broker, "nats", identities, job);
    }

    [Fact]
    public async Task RabbitMQ_carries_a_fleet()
    {
        using var identities = await IdentitiesAsync();
        await using var broker = await RabbitMq.StartAsync(identities.FilesOf("broker"));
        var job = await JobAsync("rabbitmq");
        await File.WriteAllTextAsync(_folder["password"], "guest\n");
        await CallAsync(
            "rabbitmq",
            "--apply",
            "guest",
            "--management",
            $"http://127.0.0.1:{broker.ManagementPort}",
            "--password-file",
            _folder["password"]
        );
        await RunAsync(broker, "rabbitmq", identities, job);
    }

    public void Dispose() => _folder.Dispose();

    private static Task<FleetIdentities> IdentitiesAsync() =>
        FleetIdentities.MakeAsync([.. s_agents, "controller", "operator", "observer"]);

    private async Task<KillJob> JobAsync(string kind)
    {
        var job = KillJob.OnFleet(s_agents.Length, rounds: 4, FleetKill.Lease, $"fleet-{kind}");
        await File.WriteAllTextAsync(_folder["job.json"], job.Text);
        return job;
    }

    private async Task CallAsync(string product, params string[] more)
    {
        var (code, _, error) = await Command.CallAsync([
            "topology",
            "acl",
            "--agents",
            string.Join(',', s_agents),
            "--controllers",
            "controller",
            "--operators",
            "operator,observer",
            "--broker-type",
            product,
            .. more,
        ]);
        Assert.True(code == ExitCode.Ok, error);
    }

    /// <summary>
    /// The controller comes after its agents, and dies while the job runs: it must learn of them, and go on with it, all the same.
    /// </summary>
    private static async Task RunAsync(BrokerProcess broker, string kind, FleetIdentities identities, KillJob job)
    {
        var expected = await Undisturbed.Of(job);
        await using var fleet = await FleetBench.StartAsync(
            broker,
            identities,
            profile: Path.Combine(SharedData.RepositoryRoot, "brokers", kind, "profile.json")
        );
        foreach (var agent in s_agents)
        {
            fleet.StartAgent(agent);
        }

        await fleet.ReadyAsync(s_agents);
        fleet.StartController();
        await fleet.SubmitAsync(job.Text);
        await fleet.RoundAsync(job.Name, 1);
        await fleet.KillAsync("controller");
        fleet.StartController();

        await RequireSeenAsync(fleet, "fleet", s_agents);
        await RequireSeenAsync(fleet, "job", job.Name);
        await fleet.UntilAsync(job.Name, JobPhase.Completed);
        Undisturbed.RequireSame(expected, fleet.ResultOf(job.Name), fleet.History);
        Assert.Empty(fleet.Twice);
    }

    /// <summary>Who asks hears of everything that was there before, though nobody says anything anew.</summary>
    private static async Task RequireSeenAsync(FleetBench fleet, string what, params string[] names)
    {
        // A controller that has just started meets agents by their heartbeats.
        await Eventually.ValueAsync(ListAsync, list => names.All(name => list.Contains($"\"{name}\"", StringComparison.Ordinal)));

        async Task<string> ListAsync()
        {
            var (code, output, error) = await fleet.CallAsync(what, "list", "--format", "json");
            Assert.True(code == ExitCode.Ok, error);
            return output;
        }
    }
}
