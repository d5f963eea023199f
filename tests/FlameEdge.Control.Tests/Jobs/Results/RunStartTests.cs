using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>Which model a run starts from, and what the job says about it.</summary>
public sealed class RunStartTests
{
    private const string Repeat = """{"repeat":"1d"}""";

    [Theory]
    [InlineData("")]
    [InlineData(""","training":{"learningRate":0.01}""")]
    [InlineData(""","optimizer":{"kind":"fedadam"}""")]
    public void With_repeat_just_added_a_job_goes_on_whatever_else_has_changed(string change)
    {
        var job = new RepeatingJob("{}");
        job.Complete(1);

        job.Send(ScriptedFleet.Job(fleet: Repeat, more: change));

        Assert.Equal(Hash(1), job.Document.Start);
    }

    [Fact]
    public void Another_model_begins_anew_with_the_reason_and_the_versions_stay()
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Send(ScriptedFleet.Job(fleet: Repeat, more: ""","model":{"kind":"mlp","hidden":[8]}"""));
        Assert.Null(job.Document.Start);
        job.Complete(2);
        Assert.Equal($"after round 5; this run began anew, because its model or seed is not that of {Name(1)}", job.Status.Reason);
        Assert.Equal("2 Current, 1 Accepted", job.Versions);

        job.Send(ScriptedFleet.Job(fleet: Repeat, more: ""","model":{"hidden":[8],"kind":"mlp"}"""));
        Assert.Equal(Hash(2), job.Document.Start);
    }

    [Fact]
    public void A_run_that_reaches_its_deadline_leaves_the_start_of_the_next()
    {
        var job = new RepeatingJob("""{"repeat":"1d","deadline":"1h"}""");
        job.Learn(1);
        job.Fleet.Pass(3600);
        job.Pause();
        Assert.Equal((JobPhase.Stopped, "1 Current"), (job.Status.State, job.Versions));

        job.Fleet.Pass(Day);
        Assert.Equal((2, Hash(1)), (job.Status.Run, job.Document.Start));
    }

    [Theory]
    [InlineData(0.8, false)]
    [InlineData(0.33, true)]
    public void The_former_score_is_of_the_new_rows_and_a_deep_fall_gives_a_warning(double former, bool warns)
    {
        var job = new RepeatingJob();
        job.Complete(1);
        job.Fleet.Pass(Day);
        job.Learn(2);
        Assert.Equal((0.9, true), (job.Status.FormerAccuracy, job.Status.IsFormerOfOtherRows));

        job.Fleet.PostOfJob(
            "demo",
            "a",
            BulletinKind.Round,
            $$"""{"round":3,"accuracy":0.9,"evaluationRows":100,"worker":"aggregator_0","formerAccuracy":{{former}}}"""
        );
        Assert.DoesNotContain("job revert", job.Fleet.Review().Status().Reason ?? "", StringComparison.Ordinal);
        job.Complete(3);

        Assert.Equal((former, null), (job.Status.FormerAccuracy, job.Status.IsFormerOfOtherRows));
        Assert.Equal(warns, job.Status.Reason!.Contains($"{Name(1)} had accuracy 0.90, and has {former:0.00}", StringComparison.Ordinal));
        Assert.Equal(warns, job.Status.Reason.Contains("job revert", StringComparison.Ordinal));
        job.Send("""{"state":"previous"}""");
        Assert.DoesNotContain("job revert", job.Status.Reason, StringComparison.Ordinal);
    }
}
