using FlameEdge.Models.Description;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>The controller knows which versions monitors use, and takes back those that the job has dropped.</summary>
public sealed class VersionUseTests
{
    private const string Once = """{"lease":"10s"}""";
    private const string Monthly = """{"lease":"10s","repeat":"30d"}""";
    private const string Scored = ""","model":{"kind":"onnx","path":"predictor.onnx"}""";

    [Fact]
    public void Each_version_counts_the_connected_gateways_that_use_it()
    {
        var job = With(Once, 11, 12);
        job.Use("u1", 12);
        job.Say("u1", $$"""{"model":"{{Name(12)}}"}""", dataset: "fans");
        job.Take("u2", 11);
        Assert.Equal([1, 1], job.Status.Versions?.Select(static version => version.Gateways));

        job.Fleet.Lose("u2");
        job.Say("u1", string.Empty, dataset: "fans");
        job.Say("u1", $$"""{"model":"{{Name(12)}}","refused":"{{Name(12)}} takes other values"}""");
        Assert.Equal([0, 0], job.Status.Versions?.Select(static version => version.Gateways));
    }

    [Fact]
    public void A_report_with_only_new_figures_needs_no_review()
    {
        var reports = With(Once, 11).Fleet.Core.Monitors;

        Assert.True(reports.Take("u1", "pumps", """{"model":"demo","verdicts":[{"model":"a"}],"live":{"right":0.5}}"""u8));
        Assert.False(reports.Take("u1", "pumps", """{"model":"demo","verdicts":[{"model":"a"}],"live":{"right":0.6}}"""u8));
        Assert.True(reports.Take("u1", "pumps", """{"model":"demo","verdicts":[null]}"""u8));
    }

    [Fact]
    public void Monitors_leave_a_replaced_trial_but_a_later_run_may_learn_its_model_again()
    {
        var job = With(Monthly, 11);
        job.Use("u1", 11);
        job.Use("u2", 11);
        Learn(job, Monthly, 12);
        Learn(job, Monthly, 13);
        Assert.Equal("13 Trial, 12 Refused, 11 Current", job.Versions);
        Assert.Equal(["0000000c"], job.Fleet.TaskOf("u1")?.Withdrawn);

        Learn(job, Monthly, 12);
        job.Fleet.Restart();
        Assert.Equal(("12 Trial, 13 Refused, 11 Current", Hash(12)), (job.Versions, job.Offered("u1")[0]));
        Assert.Equal(["0000000d"], job.Fleet.TaskOf("u1")?.Withdrawn);
    }

    [Theory]
    [InlineData(12, "0000000b")]
    [InlineData(11, "")]
    public void The_model_of_a_deleted_job_goes_when_a_new_job_of_that_name_has_another(int model, string withdrawn)
    {
        var job = With(Once, 11);
        job.Send("""{"state":"deleted"}""");
        job.Fleet.Quiet("a");
        job.Fleet.Pass(60).Restart();
        Assert.Empty(job.Fleet.Core.Lives);

        job.Send(ScriptedFleet.Job(fleet: Once));
        Assert.Empty(job.Fleet.TaskOf("u1")?.Withdrawn ?? []);
        job.Complete(2);
        job.Make(model);

        Assert.Equal((Hash(model), withdrawn), (job.Offered("u1")[0], string.Concat(job.Fleet.TaskOf("u1")?.Withdrawn ?? [])));
    }

    [Fact]
    public void A_controller_from_a_backup_keeps_the_withdrawals_that_came_after_it()
    {
        var job = With(Once, 11, 12);
        byte[] backup = [];
        job.Fleet.Restart(change: stored => backup = stored);
        Learn(job, Once, 13);
        job.Send("""{"state":"previous"}""");
        job.Send("""{"state":"previous"}""");

        job.Fleet.Restart(change: _ => backup);

        Assert.Equal("12 Withdrawn, 11 Current", job.Versions);
        Assert.Equal(["0000000c", "0000000d"], job.Fleet.TaskOf("u1")?.Withdrawn?.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void An_operator_withdraws_an_older_version_and_then_the_only_one()
    {
        var job = With(Once, 11, 12);

        job.Send("""{"state":"withdrawn","version":"0000000b","request":"a"}""");
        Assert.Equal(("12 Current, 11 Withdrawn", Name(11), null), (job.Versions, job.Status.Withdrawn?.Single(), job.Status.RefusedModel));
        job.Send("""{"state":"previous"}""");
        Assert.Contains($"job revert {Name(12)}", job.Status.Refusal, StringComparison.Ordinal);

        job.Send("""{"state":"withdrawn","version":"0000000c"}""");
        Assert.Equal(("12 Withdrawn, 11 Withdrawn", null, null), (job.Versions, job.Offered("u1")[0], job.Summary.Checkpoint));
        Assert.Equal(["0000000c", "0000000b"], job.Fleet.TaskOf("u1")?.Withdrawn);

        Learn(job, Once, 12);
        Assert.Equal("12 Withdrawn, 11 Withdrawn", job.Versions);
    }

    [Theory]
    [InlineData("""{"state":"withdrawn"}""", "needs a version")]
    [InlineData("""{"state":"withdrawn","version":"0"}""", "needs a version")]
    [InlineData("""{"state":"withdrawn","version":"ffffffff"}""", "no version 'demo@ffffffff'")]
    [InlineData("""{"state":"accepted"}""", "waits for a vote")]
    public void A_request_that_names_no_fitting_version_changes_nothing(string request, string why)
    {
        var job = With(Once, 11, 12);

        job.Send(request);

        Assert.Equal("12 Current, 11 Accepted", job.Versions);
        Assert.Contains(why, job.Status.Refusal, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Two_requests_that_are_repeated_in_turn_act_once_and_both_get_their_answer(bool restarts)
    {
        var job = With(Once, 11, 12, 13);
        for (var turn = 0; turn < 2; turn++)
        {
            job.Send("""{"state":"previous","request":"a"}""");
            Assert.Equal(("a", Name(13)), (job.Status.Request, job.Status.Withdrawn?.Single()));
            job.Send("""{"state":"stopped","request":"b"}""");
            Assert.Equal(("b", null), (job.Status.Request, job.Status.Withdrawn));
            if (restarts)
            {
                job.Fleet.Restart();
            }
        }

        Learn(job, Once, 14);
        job.Send("""{"state":"previous","request":"a"}""");
        Assert.Equal("14 Current, 13 Withdrawn, 12 Accepted, 11 Accepted", job.Versions);

        job.Send("""{"state":"stopped","request":"b"}""");
        job.Fleet.Pass(600);
        job.Send("""{"state":"previous","request":"a"}""");
        Assert.StartsWith("14 Withdrawn", job.Versions, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Once)]
    [InlineData(Monthly)]
    public void A_repeating_job_learns_again_at_its_time_after_files_were_rolled_out(string fleet)
    {
        var job = new RepeatingJob(Monthly);
        job.Complete(1);
        job.Make(11);
        var due = job.Status.NextRun;
        for (var model = 12; model < 14; model++)
        {
            job.Fleet.Pass(10 * Day);
            job.Send(ScriptedFleet.Job(fleet: fleet, more: Scored).Replace("\"count\":5", "\"count\":0", StringComparison.Ordinal));
            job.Complete(model);
            job.Make(model);
        }

        job.Fleet.Restart();
        Assert.Equal(("13 Current, 12 Accepted, 11 Accepted", 0, due), (job.Versions, job.Status.Rounds, job.Status.NextRun));

        job.Fleet.Pass(10 * Day);
        Assert.Equal((5, 2), (job.Status.Rounds, job.Status.Run));
    }

    private static RepeatingJob With(string fleet, params int[] models)
    {
        var job = new RepeatingJob(fleet, "u1", "u2");
        job.Complete(100 + models[0]);
        job.Make(models[0]);
        Array.ForEach(models[1..], model => Learn(job, fleet, model));
        return job;
    }

    private static void Learn(RepeatingJob job, string fleet, int model)
    {
        job.Send(ScriptedFleet.Job(fleet: fleet));
        job.Complete(1000 + job.Fleet.Core.Lives["demo"].Record.Serial);
        job.Make(model);
    }
}
