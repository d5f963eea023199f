using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Devices that lose their rights, and devices that an operator retires.</summary>
public class RetiringTests
{
    [Fact]
    public void An_agent_whose_metrics_stop_is_lost_within_40_s_though_the_broker_shows_it_online_and_its_job_goes_on_elsewhere()
    {
        var fleet = ScriptedFleet.Running();
        var moved = fleet.WorkersOf("a").Except(["trainer_0"]).Concat(fleet.WorkersOf("b").Except(["trainer_1"])).Single();
        var (from, to) = fleet.WorkersOf("a").Contains(moved) ? ("a", "b") : ("b", "a");
        fleet.Silent.Add(from);

        fleet.Pass(25);
        Assert.True(fleet.Core.Fleet.Find(from)!.IsUp);
        fleet.Pass(6).Pass(1);
        Assert.False(fleet.Core.Fleet.Find(from)!.IsUp);
        for (var second = 0; second < 15; second++)
        {
            fleet.Pass(1);
        }

        Assert.Contains(moved, fleet.WorkersOf(to));
        Assert.Contains(fleet.Core.Lives["demo"].Record.Workers, worker =>
            worker.Agent == from && worker.Why!.Contains("sends no metrics", StringComparison.Ordinal)
        );

        fleet.Silent.Clear();
        fleet.Pass(1);
        Assert.True(fleet.Core.Fleet.Find(from)!.IsUp);
    }

    [Fact]
    public void Silence_counts_only_once_the_broker_has_answered_the_controller()
    {
        var fleet = ScriptedFleet.Running();
        fleet.Silent.Add("a");
        fleet.Pass(60, isEchoing: false);
        Assert.True(fleet.Last.WantsEcho);
        Assert.True(fleet.Core.Fleet.Find("a")!.IsUp);
    }

    [Fact]
    public void A_retired_device_loses_its_work_and_its_notices_and_stays_away_until_it_is_taken_back()
    {
        var fleet = ScriptedFleet.Running();
        Configure(fleet, """{"forgotten":{"a":true}}""");
        fleet.Review();
        Assert.Empty(fleet.WorkersOf("a"));
        Assert.Empty(fleet.Last.Retired);
        fleet.Pass(3);
        Assert.Equal(["a"], fleet.Last.Retired);
        Assert.Null(fleet.Core.Fleet.Find("a"));

        fleet.Up("a");
        fleet.Review();
        Assert.Empty(fleet.WorkersOf("a"));
        Assert.Null(fleet.Core.Fleet.Find("a")?.Birth);

        // Released tools write this text without the key.
        Configure(fleet, """{"draining":[]}""");
        fleet.Restart();
        Assert.Null(fleet.Core.Fleet.Find("a")?.Birth);
        Assert.Equal(["a"], fleet.Core.Retired.Names);

        Configure(fleet, """{"forgotten":{"a":false}}""");
        fleet.Up("a");
        fleet.Review();
        Assert.True(fleet.Core.Fleet.Find("a")!.IsCandidate);
        Assert.NotEmpty(fleet.WorkersOf("a"));
    }

    [Fact]
    public void What_a_retired_device_posts_just_after_a_deletion_is_deleted_a_minute_later()
    {
        var fleet = ScriptedFleet.Running();
        Configure(fleet, """{"forgotten":{"a":true}}""");
        fleet.Review().Pass(3);

        fleet.Up("a");

        Assert.Empty(fleet.Pass(59).Last.Retired);
        Assert.Equal(["a"], fleet.Pass(2).Last.Retired);
        Assert.Empty(fleet.Pass(120).Last.Retired);
    }

    [Fact]
    public void Data_that_only_a_retired_device_had_leaves_a_job_that_takes_what_is_on_board()
    {
        var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "line-1")).Up(ScriptedFleet.Birth("b", "line-2"));
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"lines","onBoard":"line-*"}]"""));
        fleet.Review();
        Assert.Equal(2, fleet.Core.Lives["demo"].Record.Workers.Count(worker => worker.Dataset is not null));

        Configure(fleet, """{"forgotten":{"a":true}}""");
        fleet.Review();
        Assert.Equal(["line-2"], fleet.Core.Lives["demo"].Record.Workers.Select(worker => worker.Dataset).OfType<string>());
        Assert.All(fleet.Core.Lives["demo"].Record.Workers, worker => Assert.Equal("b", worker.Agent));
    }

    private static void Configure(ScriptedFleet fleet, string json) =>
        fleet.Post(fleet.Options.Name, BulletinKind.Config, Encoding.UTF8.GetBytes(json));
}
