using System.Globalization;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>The machine of the active controller is gone, together with that of the aggregator.</summary>
[Trait("group", "all")]
public sealed class StandbyTests
{
    private static readonly TimeSpan s_goal = TimeSpan.FromSeconds(15);

    [Fact]
    public async Task A_standby_ends_the_job_with_the_same_bits_under_generated_rights_and_signed_messages()
    {
        using var identities = await FleetIdentities.MakeAsync([
            .. StandbyFleet.Agents,
            .. StandbyFleet.Controllers,
            "operator",
            "observer",
        ]);
        using var folder = new TemporaryFolder();
        var (code, _, error) = await Command.CallAsync(
            "topology",
            "acl",
            "--agents",
            string.Join(',', StandbyFleet.Agents),
            "--operators",
            "operator,observer",
            "--controllers",
            string.Join(',', StandbyFleet.Controllers),
            "--broker-type",
            "mosquitto",
            "--out",
            folder["acl"]
        );
        Assert.True(code == ExitCode.Ok, error);
        await using var broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = identities.FilesOf("broker"),
                AsksForCertificates = true,
                AclFile = folder["acl"],
            }
        );
        await using var bench = await FleetBench.StartAsync(broker, identities);
        var fleet = new StandbyFleet(bench);
        await fleet.StartAsync();

        await fleet.TakeOverAsync();

        await fleet.DeleteAsync();
        await fleet.TakeBackAsync();
    }

    // Started by ./test long takeovers.
    [Fact(Explicit = true)]
    [Trait("long", "takeovers")]
    public async Task No_worker_runs_twice_and_rounds_go_on_within_15_s()
    {
        var times = int.Parse(Environment.GetEnvironmentVariable("FLAMEEDGE_TAKEOVERS") ?? "1", CultureInfo.InvariantCulture);
        await using var broker = await Mosquitto.StartAsync();
        await using var bench = await FleetBench.StartAsync(broker);
        var fleet = new StandbyFleet(bench);
        await fleet.StartAsync();
        List<TimeSpan> pauses = [];
        while (pauses.Count < times)
        {
            pauses.Add(await fleet.TakeOverAsync());
            await fleet.DeleteAsync();
        }

        pauses.Sort();
        var median = pauses[times / 2].TotalSeconds;
        var longest = pauses[^1].TotalSeconds;
        var late = pauses.Count(static one => one > s_goal);
        var row = string.Create(CultureInfo.InvariantCulture, $"| {times} | {median:0.0} | {longest:0.0} | {late} |");
        TestContext.Current.TestOutputHelper?.WriteLine(row);
        Assert.True(pauses[^1] <= s_goal, row);
    }
}
