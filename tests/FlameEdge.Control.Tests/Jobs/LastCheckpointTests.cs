using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Standby;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>An aggregator is done, and the controller has only an earlier checkpoint.</summary>
public sealed class LastCheckpointTests
{
    private readonly RepeatingJob _job = new("{}");

    private JobLife Life => _job.Fleet.Core.Lives["demo"];

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void The_controller_fetches_the_checkpoint_that_the_agent_names_before_the_job_completes(int storedRound)
    {
        var last = new CheckpointNote("aggregator_0", RepeatingJob.Hash(9), 5, "run");
        End(storedRound, last);

        Assert.Equal((JobPhase.Running, "waiting for the model of round 5 from a"), (_job.Status.State, _job.Status.Reason));
        Assert.Equal([("demo", "a", last)], _job.Fleet.Last.Checkpoints);

        Life.Keep(last);
        _job.Fleet.Review();
        Assert.Equal((JobPhase.Completed, last.Hash), (_job.Status.State, _job.Summary.Checkpoint));
    }

    [Fact]
    public void Without_a_last_checkpoint_the_reason_names_the_round_of_the_model()
    {
        End(storedRound: 2, last: null);

        Assert.Equal(JobPhase.Completed, _job.Status.State);
        Assert.StartsWith(
            "after round 5; the controller's model is of round 2, and the last one is in results/demo on a",
            _job.Status.Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(2, "on demand; the controller's model is of round 2")]
    [InlineData(4, "on demand")]
    public void So_does_the_reason_of_a_stopped_job(int storedRound, string reason)
    {
        Life.Keep(new("aggregator_0", RepeatingJob.Hash(1), storedRound, "run"));
        _job.Fleet.Report("a", WorkPhase.Running);
        _job.Fleet.Review();
        _job.Fleet.PostOfJob("demo", "a", BulletinKind.State, """{"state":"running","round":4}""");
        _job.Fleet.Review();

        _job.Send("""{"state":"stopped"}""");
        _job.Fleet.Pass(120);

        Assert.Equal((JobPhase.Stopped, 4, reason), (_job.Status.State, _job.Status.Round, _job.Status.Reason));
    }

    [Fact]
    public void After_a_takeover_it_names_only_the_round_of_the_new_controller()
    {
        Life.Keep(new("aggregator_0", RepeatingJob.Hash(1), 2, "run"));
        var former = _job.Status with { State = JobPhase.Stopped, Round = 4, Reason = "on demand; the controller's model is of round 3" };

        CatchUp.Apply(Life.Record, _job.Fleet.Core.Fleet, former, default);
        _job.Fleet.Pass(120);

        Assert.Equal("on demand; the controller's model is of round 2", _job.Status.Reason);
    }

    private void End(int storedRound, CheckpointNote? last)
    {
        Life.Keep(new("aggregator_0", RepeatingJob.Hash(1), storedRound, "run"));
        _job.Fleet.Report("a", WorkPhase.Done, round: 5);
        var state = Assert.IsType<AgentState>(_job.Fleet.Core.Fleet.Find("a")?.State);
        state = state with { Work = [.. state.Work.Select(work => work with { Checkpoint = last })] };
        _job.Fleet.Post("a", BulletinKind.State, FleetJson.Write(state, FleetJson.Default.AgentState));
        _job.Fleet.Review().Pass(20);
    }
}
