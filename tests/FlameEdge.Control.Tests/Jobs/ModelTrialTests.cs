using FlameEdge.Control.Jobs;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>New models of a job on live data: tried, accepted, refused and taken back for a whole fleet.</summary>
public class ModelTrialTests
{
    private const string Canary = """{"lease":"10s","repeat":"1d","canary":1}""";
    private static readonly string[] s_users = ["u1", "u2", "u3"];

    [Fact]
    public void A_canary_tries_a_model_before_the_others_and_the_run_that_is_due_waits_for_its_verdict()
    {
        var job = WithAcceptedModel();
        job.Complete(2);
        job.Make(12);
        Assert.Equal([Hash(12), Hash(11), Hash(11)], job.Offered(s_users));
        Assert.Equal((Name(11), Name(12), "u1"), (job.Status.Model, job.Status.Trial!.Model, job.Status.Trial.Agents.Single()));

        job.Say("u1", $$$"""{"model":"{{{Name(11)}}}","trial":{"model":"{{{Name(12)}}}","until":"2026-01-09T08:00:00Z"}}""");
        Assert.Equal(new DateTimeOffset(2026, 1, 9, 8, 0, 0, TimeSpan.Zero), job.Status.Trial.Until);
        job.Fleet.Pass(Day + 30);
        Assert.Equal((2, null), (job.Status.Run, job.Status.NextRun));

        job.Fleet.Restart();
        job.Take("u1", 12);
        Assert.Equal([Hash(12), Hash(12), Hash(12)], job.Offered(s_users));
        job.Fleet.Review();
        Assert.Equal((3, Hash(2)), (job.Status.Run, job.Document.Start));
    }

    [Fact]
    public void A_model_that_the_canary_refuses_reaches_nobody_else_and_the_next_run_starts_from_the_one_in_use()
    {
        var job = WithAcceptedModel();
        job.Complete(2);
        job.Make(12);

        job.Refuse("u1", 12, kept: 11);
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
        Assert.Contains("no longer recognises 'worn'", job.Status.RefusedModel, StringComparison.Ordinal);

        job.Fleet.Pass(Day);
        Assert.Equal(Hash(1), job.Document.Start);
    }

    [Fact]
    public void Another_agent_replaces_a_canary_that_is_lost_for_an_hour()
    {
        var job = WithAcceptedModel();
        job.Complete(2);
        job.Make(12);

        job.Fleet.Lose("u1");
        job.Fleet.Pass(1800);
        Assert.Equal([Hash(12), Hash(11), Hash(11)], job.Offered(s_users));
        job.Fleet.Pass(1800);
        Assert.Equal([Hash(11), Hash(12), Hash(11)], job.Offered(s_users));

        // What the first one says does not count any more.
        job.Take("u1", 12);
        Assert.NotNull(job.Status.Trial);
        job.Take("u2", 12);
        Assert.Equal((null, Name(12)), (job.Status.Trial, job.Status.Model));
    }

    [Fact]
    public void Without_a_canary_more_than_half_of_the_users_decide()
    {
        var job = new RepeatingJob(users: s_users);
        job.Complete(1);
        job.Make(11);
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));

        job.Take("u1", 11);
        Assert.Null(job.Status.Model);
        job.Take("u3", 11);
        Assert.Equal((Name(11), null), (job.Status.Model, job.Status.Trial));

        job.Fleet.Pass(Day);
        job.Complete(2);
        job.Make(12);
        job.Take("u1", 12);
        job.Refuse("u2", 12, kept: 11);
        Assert.NotNull(job.Status.Trial);
        job.Refuse("u3", 12, kept: 11);
        Assert.Equal((Name(11), null), (job.Status.Model, job.Status.Trial));
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
    }

    [Fact]
    public void Agents_that_stay_away_hold_up_the_job_for_a_week_at_most()
    {
        var job = new RepeatingJob(users: s_users);
        job.Complete(1);
        job.Make(11);

        job.Fleet.Pass(6 * Day);
        Assert.Equal((1, null), (job.Status.Run, job.Status.NextRun));
        job.Fleet.Pass(Day).Review();
        Assert.Equal((2, Hash(1)), (job.Status.Run, job.Document.Start));
    }

    [Fact]
    public void An_operator_ends_a_trial_and_brings_the_model_before_back_on_all_devices()
    {
        var job = WithAcceptedModel();
        job.Complete(2);
        job.Make(12);
        job.Take("u1", 12);
        job.Fleet.Pass(Day);
        job.Complete(3);
        job.Make(13);
        Assert.Equal([Hash(13), Hash(12), Hash(12)], job.Offered(s_users));

        job.Fleet.Wish("demo", """{"state":"previous"}""");
        job.Fleet.Review();
        Assert.Equal([Hash(12), Hash(12), Hash(12)], job.Offered(s_users));

        job.Fleet.Wish("demo", """{"state":"previous"}""");
        job.Fleet.Review();
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
        job.Fleet.Pass(Day);
        Assert.Equal(Hash(1), job.Document.Start);

        // Learned once more, it is not tried again.
        job.Complete(4);
        job.Make(12);
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
        Assert.Null(job.Status.Trial);
    }

    [Fact]
    public void Trial_and_canary_serve_a_job_that_runs_once_too()
    {
        var job = new RepeatingJob("""{"canary":2}""", s_users);
        job.Complete(1);
        job.Make(11);
        Assert.Equal([Hash(11), Hash(11), null], job.Offered(s_users));

        job.Take("u1", 11);
        job.Take("u2", 11);
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
        Assert.Equal((null, null, JobPhase.Completed), (job.Status.Run, job.Status.NextRun, job.Status.State));
    }

    [Fact]
    public void A_version_that_an_agent_names_is_kept_as_long_as_it_does()
    {
        var job = new RepeatingJob(users: "u1");
        var pinned = ScriptedFleet.Birth("pinned") with { Programs = [], Uses = [Name(11)] };
        job.Fleet.Up(pinned);
        for (var run = 1; run <= 7; run++)
        {
            job.Complete(run);
            job.Make(10 + run);
            job.Take("u1", 10 + run);
            job.Fleet.Pass(Day);
        }

        Assert.Equal(Hash(11), job.Fleet.TaskOf("pinned")!.Models![Name(11)]);
        Assert.Contains(Hash(11), job.Fleet.Core.Used());
        Assert.DoesNotContain(Hash(12), job.Fleet.Core.Used());
    }

    // The first model is used at once by whoever is offered it.
    private static RepeatingJob WithAcceptedModel()
    {
        var job = new RepeatingJob(Canary, s_users);
        job.Complete(1);
        job.Make(11);
        Assert.Equal([Hash(11), null, null], job.Offered(s_users));
        job.Take("u1", 11);
        Assert.Equal([Hash(11), Hash(11), Hash(11)], job.Offered(s_users));
        job.Fleet.Pass(Day);
        Assert.Equal(2, job.Status.Run);
        return job;
    }
}
