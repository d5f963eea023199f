using FlameEdge.Channels.Presence;
using FlameEdge.Control.Jobs.Agents;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A cluster gives a controller that has connected again the life sign of an agent's former connection.</summary>
public sealed class OlderSignTests
{
    [Fact]
    public void An_agent_without_metrics_stays_lost_when_it_repeats_its_sign()
    {
        var fleet = ScriptedFleet.TwoAgents();
        fleet.Silent.Add("a");
        var agent = fleet.Pass(31).Core.Fleet.Find("a");
        Assert.NotNull(agent?.Alive);

        fleet.Core.Fleet.Alive("a", agent.Alive, fleet.Clock);

        Assert.False(agent.IsUp);
    }

    [Theory]
    [InlineData(AliveNote.Online, true)]
    [InlineData(AliveNote.Lost, false)]
    public void A_heartbeat_ends_the_doubt_unless_the_newest_sign_is_a_last_will(string newest, bool isUp)
    {
        var fleet = new FleetView(TimeSpan.FromSeconds(4));
        fleet.Describe(fleet.Of("gw", TimeSpan.Zero)!, ScriptedFleet.Birth("gw"));
        fleet.Alive("gw", new("s", 6, newest), TimeSpan.Zero);
        fleet.Reconnected(TimeSpan.FromSeconds(1));
        fleet.Alive("gw", new("s", 5, AliveNote.Online), TimeSpan.FromSeconds(2));
        Assert.False(fleet.Find("gw")!.IsUp);

        fleet.NoteHeartbeat("gw", TimeSpan.FromSeconds(3));

        Assert.Equal(isUp, fleet.Find("gw")!.IsUp);
    }
}
