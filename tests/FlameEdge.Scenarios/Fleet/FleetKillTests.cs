using FlameEdge.Scenarios.Kill;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>The short form of <c>./test long fleet-kills</c>.</summary>
[Trait("kill", "fleet")]
[Trait("group", "all")]
public class FleetKillTests
{
    /// <summary>One job outlives them all, so it has rounds left for each.</summary>
    [Fact]
    public Task A_second_controller_takes_over_agents_and_the_broker_are_killed_at_random_and_no_bit_changes() =>
        FleetKill.RunAsync(rounds: 30, async (fleet, job) =>
        {
            fleet.StartController("controller-b");

            Assert.Equal(ExitCode.Superseded, await fleet.ExitAsync("controller"));
            Assert.True(fleet.IsRunning("controller-b"));
            await fleet.KillAsync("controller-b");
            fleet.StartController();

            var random = new Random(11);
            await FleetKill.AgentsAsync(fleet, job, random, kills: 1);
            await FleetKill.ControllerAsync(fleet, job, random, kills: 1);
            await FleetKill.BrokerAsync(fleet, job, random, kills: 1);
        });

    /// <summary><c>./test long fleet-kills</c> checks how soon it does.</summary>
    [Fact]
    public Task An_aggregator_whose_device_is_gone_for_good_runs_elsewhere_after_the_lease() =>
        FleetKill.RunAsync(rounds: 12, async (fleet, job) =>
            Assert.InRange(await FleetKill.MoveAsync(fleet, job, new Random(5)), FleetKill.Lease, TimeSpan.MaxValue)
        );
}
