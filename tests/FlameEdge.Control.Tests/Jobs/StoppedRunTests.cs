using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A run is stopped after round 4, and the controller has its checkpoint of round 2.</summary>
public sealed class StoppedRunTests
{
    private static readonly CheckpointNote s_last = new("aggregator_0", Hash(9), 4, "run");

    private readonly RepeatingJob _job = new();

    public StoppedRunTests() => _job.Learn(1);

    [Fact]
    public void The_job_is_stopping_until_a_slow_line_has_carried_its_last_checkpoint()
    {
        _job.Stop(s_last);
        Assert.Equal([("demo", "a", s_last)], _job.Fleet.Last.Checkpoints);
        _job.Fleet.Core.Lives["demo"].IsCheckpointArriving = true;
        _job.Fleet.Pass(3600);
        Assert.Equal((JobPhase.Stopping, "on demand; waiting for the model of round 4 from a"), (_job.Status.State, _job.Status.Reason));
        Assert.Equal(["aggregator_0"], _job.Fleet.WorkersOf("a"));

        Arrive();

        Assert.Equal((JobPhase.Stopped, "on demand", s_last.Hash), (_job.Status.State, _job.Status.Reason, _job.Summary.Checkpoint));
        Assert.Empty(_job.Fleet.WorkersOf("a"));
    }

    [Fact]
    public void A_submission_waits_for_that_checkpoint_and_starts_from_it()
    {
        var stopped = _job.Status.Generation;
        _job.Send("""{"state":"stopped"}""");
        _job.Send(ScriptedFleet.Job(fleet: """{"repeat":"2d"}"""));
        _job.Pause(s_last);
        Assert.Equal((JobPhase.Stopping, stopped), (_job.Status.State, _job.Status.Generation));

        Arrive();

        Assert.Equal((JobPhase.Deploying, s_last.Hash), (_job.Status.State, _job.Document.Start));
    }

    [Fact]
    public void A_second_stop_cancels_a_submission_that_waits()
    {
        _job.Stop(s_last);
        _job.Send(ScriptedFleet.Job());
        _job.Send("""{"state":"stopped"}""");

        Arrive();

        Assert.Equal(JobPhase.Stopped, _job.Status.State);
    }

    [Fact]
    public void A_gateway_that_was_offline_hands_it_over_also_to_a_restarted_controller()
    {
        _job.Fleet.Lose("a");
        _job.Send("""{"state":"stopped"}""");
        _job.Fleet.Pass(Day).Restart();
        Assert.Equal(JobPhase.Stopped, _job.Status.State);

        _job.Fleet.Up("a");
        _job.Pause(s_last);

        Assert.Equal([("demo", "a", s_last)], _job.Fleet.Last.Checkpoints);
    }

    [Fact]
    public void A_checkpoint_that_never_arrives_is_given_up_and_the_reason_names_the_round_that_stays()
    {
        _job.Fleet.Report("a", WorkPhase.Running, round: 4);
        _job.Fleet.Review();
        _job.Stop(s_last);
        var fetches = _job.Fleet.Last.Checkpoints.Count + Enumerable.Range(0, 10).Sum(_ => _job.Fleet.Pass(10).Last.Checkpoints.Count);

        Assert.Equal((5, JobPhase.Stopped), (fetches, _job.Status.State));
        Assert.Equal("on demand; the controller's model is of round 2", _job.Status.Reason);
    }

    [Fact]
    public void The_controller_fetches_the_last_checkpoint_of_a_paused_job_too()
    {
        _job.Send("""{"state":"paused"}""");
        _job.Pause(s_last);

        Assert.Equal([("demo", "a", s_last)], _job.Fleet.Last.Checkpoints);
    }

    private void Arrive()
    {
        var life = _job.Fleet.Core.Lives["demo"];
        life.Keep(s_last);
        life.IsCheckpointArriving = false;
        _job.Fleet.Review();
    }
}
