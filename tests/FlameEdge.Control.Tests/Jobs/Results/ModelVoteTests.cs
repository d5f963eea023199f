using FlameEdge.Control.Fleet;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>A new version needs the vote of a monitor that has compared it with the earlier one.</summary>
public sealed class ModelVoteTests
{
    private static readonly string[] s_users = ["u1", "u2", "u3"];

    [Fact]
    public void A_canary_that_uses_the_model_without_a_comparison_casts_no_vote_and_another_joins()
    {
        var job = OnTrial();
        Assert.Equal(Hash(11), job.Fleet.TaskOf("u1")?.CurrentModels?["demo"]);
        Assert.Null(job.Fleet.TaskOf("u2")?.CurrentModels);

        job.Use("u1", 12);
        Assert.Equal(("12 Trial, 11 Current", 2), (job.Versions, job.Status.Trial?.AgentCount));

        job.Vote("u2", 12, accepts: true, used: 12);
        Assert.Equal("12 Current, 11 Accepted", job.Versions);
    }

    [Fact]
    public void An_old_agent_gets_no_model_and_no_vote_until_its_upgrade()
    {
        var job = OnTrial();
        var births = s_users.Select(static user => ScriptedFleet.Birth(user) with { Programs = [], Uses = ["demo"] }).ToList();
        births.ForEach(birth => job.Fleet.Up(birth with { Protocol = 0 }));
        var posted = job.Fleet.Tasks.Count;

        job.Vote("u1", 12, accepts: true, used: 12);
        job.Fleet.Pass(3600);
        Assert.Equal(("12 Trial, 11 Current", 1), (job.Versions, job.Status.Trial?.AgentCount));
        Assert.DoesNotContain(job.Fleet.Tasks.Skip(posted), static one => one.Agent != "a");

        job.Fleet.Up(births[0]).Review();
        Assert.Equal("12 Current, 11 Accepted", job.Versions);
        Assert.Equal([Hash(12), Hash(11), Hash(11)], job.Offered(s_users));
    }

    [Fact]
    public void A_canary_without_windows_does_not_delay_the_vote_of_another()
    {
        var job = OnTrial();

        job.Say("u1", $$"""{"model":"{{Name(11)}}","verdicts":[],"trial":{"model":"{{Name(12)}}","waiting":"no windows"} }""");
        Assert.Equal([Hash(12), Hash(12), Hash(11)], job.Offered(s_users));

        job.Vote("u2", 12, accepts: false, used: 11);
        Assert.Equal("12 Refused, 11 Current", job.Versions);
    }

    [Fact]
    public void One_monitor_that_objects_outweighs_another_of_its_gateway()
    {
        var job = OnTrial("""{"lease":"10s","repeat":"1d"}""");

        job.Vote("u1", 12, accepts: false, used: 11);
        job.Say("u1", $$"""{"model":"{{Name(12)}}","verdicts":[{"model":"{{Name(12)}}","accepts":true}]}""", dataset: "fans");
        job.Vote("u2", 12, accepts: false, used: 11);

        Assert.Equal("12 Refused, 11 Current", job.Versions);
    }

    [Theory]
    [InlineData("accepted", "12 Current, 11 Accepted", 12)]
    [InlineData("withdrawn", "12 Withdrawn, 11 Current", 11)]
    public void Without_a_vote_the_earlier_version_stays_until_an_operator_decides(string state, string versions, int offered)
    {
        var job = OnTrial("""{"lease":"10s","repeat":"30d","canary":1}""");

        job.Fleet.Pass(7 * Day).Review();
        job.Fleet.Restart();
        Assert.Equal("12 Refused, 11 Current", job.Versions);
        Assert.Equal(["0000000c"], job.Fleet.TaskOf("u1")?.Withdrawn);
        var problem = Assert.Single(job.Fleet.Core.ModelProblems());
        Assert.Equal(ProblemKinds.NoVote, problem.Kind);
        Assert.Contains($"job accept {Name(12)}", problem.Text, StringComparison.Ordinal);

        job.Send($$"""{"state":"{{state}}","version":"0000000c"}""");
        job.Fleet.Restart();
        Assert.Equal((versions, Hash(offered)), (job.Versions, job.Offered("u3")[0]));
        Assert.Equal(state == "withdrawn", job.Fleet.TaskOf("u1")?.Withdrawn?.Count > 0);
        Assert.Empty(job.Fleet.Core.ModelProblems());
    }

    [Theory]
    [InlineData(true, "12 Current, 11 Accepted")]
    [InlineData(false, "12 Refused, 11 Current")]
    public void A_gateway_votes_only_when_all_its_monitors_have_ended_their_trials(bool accepts, string versions)
    {
        var job = OnTrial();
        job.Say("u1", $$"""{"model":"{{Name(11)}}","verdicts":[],"trial":{"model":"{{Name(12)}}"} }""");

        job.Say("u1", $$"""{"model":"{{Name(12)}}","verdicts":[{"model":"{{Name(12)}}","accepts":true}]}""", dataset: "fans");
        Assert.Equal("12 Trial, 11 Current", job.Versions);

        job.Vote("u1", 12, accepts, used: accepts ? 12 : 11);
        Assert.Equal(versions, job.Versions);
    }

    [Theory]
    [InlineData(12, """{"state":"accepted"}""", 12)]
    [InlineData(13, """{"state":"accepted"}""", 13)]
    [InlineData(13, """{"state":"accepted","version":"0000000c"}""", 12)]
    public void The_problem_of_a_missing_vote_outlasts_the_next_run(int learned, string request, int current)
    {
        var job = OnTrial();
        job.Fleet.Pass(7 * Day).Review();
        job.Complete(3);
        job.Make(learned);
        Assert.Contains($"job accept {Name(learned)}", Assert.Single(job.Fleet.Core.ModelProblems()).Text, StringComparison.Ordinal);

        job.Send(request);

        Assert.Equal(Name(current), job.Status.Model);
        Assert.Empty(job.Fleet.Core.ModelProblems());
    }

    [Fact]
    public void A_monitor_that_a_revert_has_left_without_a_model_is_a_problem()
    {
        var job = OnTrial();
        job.Send("""{"state":"withdrawn","version":"0000000c"}""");
        job.Send("""{"state":"withdrawn","version":"0000000b"}""");

        job.Say("u2", """{"model":"demo","verdicts":[],"waiting":"it was taken back"}""");

        var problem = Assert.Single(job.Fleet.Core.ModelProblems());
        Assert.Equal((ProblemKinds.UnusableModel, "u2"), (problem.Kind, problem.Agent));
    }

    [Fact]
    public void The_advice_to_revert_names_the_new_version_and_goes_when_the_canary_has_refused_it()
    {
        var job = OnTrial();
        job.Fleet.Core.Lives["demo"].Record.Reason = "odd: if the new model is bad, run 'flame-edge job revert demo'";
        Assert.EndsWith($"job revert {Name(12)}'", job.Fleet.Review().Status().Reason, StringComparison.Ordinal);

        job.Vote("u1", 12, accepts: false, used: 11);

        Assert.Equal("odd", job.Status.Reason);
    }

    [Fact]
    public void No_vote_is_needed_if_no_monitor_can_use_the_earlier_version()
    {
        var job = OnTrial();
        foreach (var user in s_users)
        {
            job.Say(user, $$"""{"model":"demo","verdicts":[],"refused":"{{Name(11)}} takes other values"}""");
        }

        Assert.Equal(
            s_users,
            job.Fleet.Core.ModelProblems().Where(static one => one.Kind == ProblemKinds.UnusableModel).Select(static one => one.Agent)
        );
        job.Use("u1", 12);

        Assert.Equal("12 Current, 11 Accepted", job.Versions);
    }

    [Fact]
    public void A_trial_outlasts_ten_minutes_in_which_no_gateway_names_the_job()
    {
        var job = OnTrial();

        Array.ForEach(s_users, user => job.Fleet.Up(ScriptedFleet.Birth(user) with { Programs = [] }));
        job.Fleet.Review().Pass(590).Restart();
        Assert.Equal("12 Trial, 11 Current", job.Versions);

        job.Fleet.Pass(10);
        Assert.Equal("12 Current, 11 Accepted", job.Versions);
    }

    [Fact]
    public void A_gateway_with_a_model_is_the_better_canary()
    {
        var job = new RepeatingJob("""{"lease":"10s","repeat":"1d","canary":1}""", s_users);
        job.Complete(1);
        job.Make(11);
        job.Use("u1", 11);
        job.Say("u1", """{"model":"demo","verdicts":[],"waiting":"there is no model yet"}""");
        job.Use("u3", 11);
        job.Fleet.Pass(Day);
        job.Complete(2);

        Assert.Equal(["u3"], job.Status.Trial?.Agents);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_gateway_that_has_refused_the_current_version_is_a_problem_until_that_is_withdrawn(bool isReleased)
    {
        var job = OnTrial();
        job.Vote("u1", 12, accepts: true, used: 12);
        if (isReleased)
        {
            job.Refuse("u2", 12, kept: 11);
        }
        else
        {
            job.Vote("u2", 12, accepts: false, used: 11);
        }

        job.Fleet.Lose("u2");
        var problem = Assert.Single(job.Fleet.Review().Core.ModelProblems());
        Assert.Equal((ProblemKinds.RefusedModel, "u2", "pumps"), (problem.Kind, problem.Agent, problem.Dataset));

        job.Send("""{"state":"previous"}""");
        Assert.Empty(job.Fleet.Core.ModelProblems());
    }

    [Fact]
    public void An_operator_cannot_accept_a_version_that_gateways_have_refused()
    {
        var job = OnTrial();
        job.Vote("u1", 12, accepts: false, used: 11);

        job.Send("""{"state":"accepted","version":"0000000c"}""");

        Assert.Equal("12 Refused, 11 Current", job.Versions);
        Assert.Contains("rounds.count=0", job.Status.Refusal, StringComparison.Ordinal);
    }

    // All monitors use version 11, and version 12 is on trial.
    private static RepeatingJob OnTrial(string fleet = """{"lease":"10s","repeat":"1d","canary":1}""")
    {
        var job = new RepeatingJob(fleet, s_users);
        job.Complete(1);
        job.Make(11);
        Array.ForEach(s_users, user => job.Use(user, 11));
        job.Send(ScriptedFleet.Job(fleet: fleet));
        job.Complete(2);
        job.Make(12);
        return job;
    }
}
