using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Standby;

namespace FlameEdge.Tests.Control.Jobs.Standby;

/// <summary>A controller whose record of a job is behind what agents were given.</summary>
public sealed class CatchUpTests
{
    private const string Aggregator = "aggregator_0";

    [Fact]
    public void A_worker_stays_where_its_highest_attempt_is_and_no_name_is_given_twice()
    {
        var fleet = ScriptedFleet.Running();
        var record = fleet.Core.Lives["demo"].Record;
        var home = JobLifeTests.AgentOf(fleet, Aggregator);
        var moved = fleet.TaskOf(home)!.Jobs[0] with
        {
            Workers = new Dictionary<string, int> { [Aggregator] = 3, ["trainer_7"] = 1 },
            Leased = [Aggregator],
        };
        fleet.Up(ScriptedFleet.Birth("spare"));
        fleet.Core.Fleet.Find("spare")!.Foreign = [moved];

        CatchUp.Apply(record, fleet.Core.Fleet, null, default);
        fleet.Review();

        Assert.Equal(3, fleet.TaskOf("spare")!.Jobs.Single().Workers[Aggregator]);
        Assert.Equal([Aggregator], fleet.TaskOf("spare")!.Jobs.Single().Leased);
        Assert.DoesNotContain(Aggregator, fleet.WorkersOf(home));
        Assert.Equal(8, record.NextIndex["trainer"]);
    }

    [Fact]
    public void A_job_that_has_ended_since_does_not_start_again()
    {
        var fleet = ScriptedFleet.Running();
        var ended = fleet.Status() with { State = JobPhase.Completed, Round = 9 };

        CatchUp.Apply(fleet.Core.Lives["demo"].Record, fleet.Core.Fleet, ended, default);
        fleet.Review();

        Assert.Equal((JobPhase.Completed, 9), (fleet.Status().State, fleet.Status().Round));
        Assert.Empty(fleet.WorkersOf("a"));
    }

    [Fact]
    public void A_task_that_a_former_controller_has_posted_over_the_present_one_is_posted_again()
    {
        var fleet = ScriptedFleet.Running();
        var old = FleetJson.Write(fleet.TaskOf("a")!, FleetJson.Default.AgentTask);
        fleet.Restart();
        fleet.Board[BulletinTopic.OfFleet(new("a"), BulletinKind.Task)] = old;

        fleet.Post("a", BulletinKind.Task, old);
        fleet.Review();

        Assert.Equal(2, fleet.TaskOf("a")!.Epoch);
    }
}
