using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What people read of a job that repeats.</summary>
public class RunsTextTests
{
    private static readonly DateTimeOffset s_morning = new(2026, 3, 2, 7, 0, 0, TimeSpan.Zero);
    private static readonly JobStatus s_ended = new()
    {
        Job = "machines",
        Generation = "g",
        State = JobPhase.Completed,
        Controller = "c",
        Epoch = 1,
    };

    [Fact]
    public void A_line_names_run_and_next_run_and_the_models_in_use_and_on_trial()
    {
        var trial = new JobTrial(["a", "b", "c", "d"], 12, 5) { Model = "machines@22222222", Until = s_morning };
        var status = s_ended with
        {
            Reason = "after round 5",
            Run = 3,
            FormerAccuracy = 0.875,
            NextRun = s_morning,
            Model = "machines@11111111",
            Trial = trial,
            RefusedModel = "it is worse",
        };

        Assert.Equal(
            "after round 5; run 3, accuracy before it 0.8750; next run 2026-03-02 07:00:00Z; machines@11111111 in use; "
                + "machines@22222222 on trial on a, b, c and 9 more, 5 of 12 use it, until 2026-03-02 07:00:00Z; the newest model is not in use: it is worse",
            RunsText.WithReason(status)
        );
        Assert.Equal(
            "run 3, power error 8.13 kW before it",
            RunsText.WithReason(s_ended with { Run = 3, FormerNumbers = [new("power", "kW", 48, 8.126, 9.99, 0.99)] })
        );
        Assert.Equal("after round 5", RunsText.WithReason(s_ended with { Reason = "after round 5" }));
    }

    [Fact]
    public void A_job_is_watched_for_as_long_as_it_repeats()
    {
        Assert.True(JobStates.GoesOn(s_ended with { Run = 1, NextRun = s_morning }));
        Assert.True(JobStates.GoesOn(s_ended with { Run = 1, Trial = new([], 0, 0) }));
        Assert.False(JobStates.GoesOn(s_ended with { Run = 1 }));
        Assert.False(JobStates.GoesOn(s_ended with { Trial = new([], 0, 0) }));
    }
}
