using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Jobs with <c>fleet: { repeat: … }</c>.</summary>
public class RepeatingJobTests
{
    [Fact]
    public void In_a_month_each_day_has_a_run_that_starts_from_the_model_of_the_day_before()
    {
        var job = new RepeatingJob();
        var sizes = new List<int>();
        var generations = new HashSet<string>(StringComparer.Ordinal);
        for (var day = 1; day <= 30; day++)
        {
            Assert.Equal((day, day == 1 ? null : Hash(day - 1)), (job.Status.Run, job.Document.Start));
            Assert.True(generations.Add(job.Status.Generation));
            if (day == 10)
            {
                job.Fleet.Restart();
            }

            job.Complete(day, accuracy: day / 100.0);
            Assert.Equal(
                (JobPhase.Completed, ScriptedFleet.Start + job.Fleet.Clock + TimeSpan.FromDays(1)),
                (job.Status.State, job.Status.NextRun)
            );
            Assert.Equal(day == 1 ? null : (day - 1) / 100.0, job.Status.FormerAccuracy);
            sizes.Add(job.Fleet.Last.Changes.Max(change => change.Document?.Length ?? 0));

            job.Fleet.Pass(Day - 60);
            Assert.Equal(day, job.Status.Run);
            job.Fleet.Pass(60);
        }

        Assert.InRange(sizes[^1], 1, sizes[5] + 20);
        Assert.DoesNotContain(Hash(20), job.Fleet.Core.Used());
    }

    [Fact]
    public void The_next_run_waits_for_the_last_checkpoint_and_starts_from_it()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        var life = job.Fleet.Core.Lives.Values.Single();
        life.IsCheckpointArriving = true;
        job.Fleet.Pass(Day);
        Assert.Equal(1, job.Status.Run);

        life.Keep(new("aggregator_0", Hash(2), 6, "run"));
        life.IsCheckpointArriving = false;
        job.Fleet.Review().Pass(2);

        Assert.Equal((2, Hash(2)), (job.Status.Run, job.Document.Start));
    }

    [Fact]
    public void After_days_without_a_controller_the_next_run_starts_at_once_and_only_once()
    {
        var job = new RepeatingJob();
        job.Complete(1);

        job.Fleet.Restart(after: TimeSpan.FromDays(5));
        Assert.Equal((2, Hash(1)), (job.Status.Run, job.Document.Start));

        job.Complete(2);
        job.Fleet.Pass(Day / 2);
        Assert.Equal((2, JobPhase.Completed), (job.Status.Run, job.Status.State));
    }

    [Fact]
    public void A_run_names_the_errors_of_the_model_before_it_and_whether_a_simple_answer_is_as_good()
    {
        var job = new RepeatingJob();

        job.Complete(1, error: 2, errorOfMean: 5);
        Assert.Equal(("after round 5", null), (job.Status.Reason, job.Status.FormerNumbers));
        job.Fleet.Pass(Day);
        Assert.Null(job.Status.Numbers);
        job.Complete(2, error: 6, errorOfMean: 5);

        Assert.Equal("after round 5; power: error 6.00 kW, no better than the mean (5.00)", job.Status.Reason);
        Assert.Equal("power error 2.00 kW", Assert.Single(job.Status.FormerNumbers!).ToString());
    }

    [Fact]
    public void A_failed_run_shows_its_reason_until_the_next_date_and_its_model_is_not_used()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Pass(Day);

        job.Fail("the loss is no number");
        Assert.Equal((JobPhase.Failed, "the loss is no number"), (job.Status.State, job.Status.Reason));
        Assert.NotNull(job.Status.NextRun);

        job.Fleet.Pass(Day);
        Assert.Equal((3, Hash(1)), (job.Status.Run, job.Document.Start));
        Assert.NotEqual(JobPhase.Failed, job.Status.State);
    }

    [Fact]
    public void A_stopped_job_does_not_start_again_before_it_is_submitted_and_then_goes_on_from_its_model()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Wish("demo", """{"state":"stopped"}""");
        job.Fleet.Review();
        Assert.Null(job.Status.NextRun);
        job.Fleet.Pass(10 * Day);
        Assert.Equal(1, job.Status.Run);

        job.Fleet.Wish("demo", ScriptedFleet.Job(fleet: """{"lease":"10s","repeat":"2h"}"""));
        job.Fleet.Review();
        Assert.Equal((2, Hash(1)), (job.Status.Run, job.Document.Start));
    }

    [Fact]
    public void Another_job_of_the_same_name_and_one_that_runs_once_start_from_the_seed()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Wish("demo", ScriptedFleet.Job(fleet: """{"repeat":"1d"}""", more: ""","seed":9"""));
        job.Fleet.Review();
        Assert.Equal((1, null), (job.Status.Run, job.Document.Start));

        job.Complete(2);
        job.Fleet.Wish("demo", ScriptedFleet.Job(more: ""","seed":9"""));
        job.Fleet.Review();
        Assert.Equal((null, null), (job.Status.Run, job.Document.Start));
    }

    [Fact]
    public void The_document_for_agents_lacks_the_keys_that_only_the_controller_needs()
    {
        var fleet = ScriptedFleet.TwoAgents();
        fleet.Wish("demo", ScriptedFleet.Job(fleet: """{"lease":"10s","repeat":"1d","canary":2}"""));
        fleet.Review();

        Assert.Equal("""{"lease":"10s"}""", fleet.Documents[fleet.TaskOf("a")!.Jobs[0].Document].Text.GetProperty("fleet").GetRawText());
    }

    [Fact]
    public void While_a_run_has_no_checkpoint_people_can_fetch_the_model_that_it_started_from()
    {
        var job = new RepeatingJob();
        Assert.Null(job.Summary.Checkpoint);
        job.Complete(1);

        job.Fleet.Pass(Day);
        Assert.Equal((2, Hash(1)), (job.Status.Run, job.Summary.Checkpoint));
    }

    [Fact]
    public void A_clock_that_was_ahead_puts_no_run_off_for_years()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Core.Lives["demo"].Record.OverSince += TimeSpan.FromDays(3000);

        job.Fleet.Pass(60).Pass(Day);
        Assert.Equal(2, job.Status.Run);
    }

    [Fact]
    public void Without_live_data_an_operator_lets_the_next_run_start_from_the_model_before()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Pass(Day);
        job.Complete(2);

        job.Fleet.Wish("demo", """{"state":"previous"}""");
        job.Fleet.Review().Pass(Day);
        Assert.Equal(Hash(1), job.Document.Start);

        job.Fleet.Wish("demo", """{"state":"previous"}""");
        job.Fleet.Review();
        Assert.Contains("no earlier model", job.Status.Refusal, StringComparison.Ordinal);

        // It is about a request of the day before.
        job.Complete(3);
        job.Fleet.Pass(Day);
        Assert.Null(job.Status.Refusal);
    }
}
