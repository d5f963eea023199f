using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A controller with agents of another release.</summary>
public sealed class UpgradeTests
{
    private const double Month = 30 * 86400;
    private static readonly AgentBirth s_a = ScriptedFleet.Birth("a", "d-0");
    private static readonly AgentBirth s_b = ScriptedFleet.Birth("b", "d-1");

    [Theory]
    [InlineData(0, "upgrade b:")]
    [InlineData(Protocol.Number + 1, "upgrade the controller:")]
    public void A_job_with_a_worker_on_such_an_agent_pauses_everywhere_and_goes_on_after_the_upgrade(int protocol, string remedy)
    {
        var fleet = ScriptedFleet.Running();
        var before = Placements(fleet);

        fleet.Up(s_b with { Protocol = protocol }).Restart();
        fleet.Pass(Month);
        Assert.Equal([DesiredWork.Pause, DesiredWork.Pause], Desired(fleet));
        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.StartsWith(remedy, fleet.Status().Reason, StringComparison.Ordinal);
        Assert.StartsWith(remedy, Assert.Single(Problems(fleet)).Text, StringComparison.Ordinal);

        fleet.Up(s_b).Review();
        Assert.Equal([DesiredWork.Run, DesiredWork.Run], Desired(fleet));
        Assert.Equal((JobPhase.Running, before), (fleet.Status().State, Placements(fleet)));
        Assert.Empty(Problems(fleet));
    }

    [Theory]
    [InlineData(WorkPhase.Failed)]
    [InlineData(WorkPhase.Refused)]
    [InlineData(WorkPhase.Paused)]
    public void No_worker_is_replaced_or_dropped_while_the_old_agent_fails_or_is_away(WorkPhase phase)
    {
        var fleet = ScriptedFleet.Running().Up(ScriptedFleet.Birth("spare", "d-0", "d-1")).Review();
        fleet.Report("a", WorkPhase.Running);
        var before = Placements(fleet.Review());
        Assert.Contains("aggregator_0", fleet.WorkersOf("a"));

        fleet.Up(s_a with { Protocol = 0 }).Review().Report("a", phase);
        fleet.Pass(600).Lose("a");
        fleet.Pass(600).Pass(Month);

        Assert.Equal((JobPhase.Waiting, before), (fleet.Status().State, Placements(fleet)));
        Assert.Empty(fleet.WorkersOf("spare"));
    }

    [Fact]
    public void A_new_job_waits_beyond_its_patience_for_the_data_of_an_old_agent()
    {
        var fleet = new ScriptedFleet().Up(s_a).Up(s_b with { Protocol = 0 });
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"all","onBoard":"d-*"}]""", fleet: """{"patience":"1m"}"""));
        fleet.Review().Pass(Month).Restart();
        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Contains("upgrade the agent", fleet.Status().Reason, StringComparison.Ordinal);
        Assert.Empty(fleet.Tasks);

        fleet.Up(s_b).Review();
        Assert.Equal(JobPhase.Deploying, fleet.Status().State);
        Assert.NotEmpty(fleet.WorkersOf("b"));
    }

    [Fact]
    public void The_sites_of_a_live_job_run_on_because_monitors_use_their_models()
    {
        const string Live = """
            {"job":"demo","topology":{"roles":[{"name":"site","isDataConsumer":true}],"channels":[
            {"name":"metadata","pair":["site","site"],"funcTags":{"site":["announce"]}},
            {"name":"packet","pair":["site","site"],"funcTags":{"site":["exchange"]}}]},
            "datasets":[{"name":"all","onBoard":"d-*"}],"model":{"kind":"mlp","hidden":[8]},"canoe":{"live":true}}
            """;
        var fleet = new ScriptedFleet().Up(s_a with { Programs = ["site"] }).Up(s_b with { Programs = ["site"] });
        fleet.Wish("demo", Live);

        fleet.Review().Up(s_b with { Programs = ["site"], Protocol = 0 }).Review();

        Assert.Equal([DesiredWork.Run, DesiredWork.Run], Desired(fleet));
        Assert.StartsWith("upgrade b:", fleet.Status().Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_job_that_needs_no_old_agent_runs_without_it()
    {
        var fleet = ScriptedFleet.TwoAgents().Up(ScriptedFleet.Birth("idle") with { Protocol = 0 });
        fleet.Wish("demo", ScriptedFleet.Job());

        Assert.Equal([DesiredWork.Run, DesiredWork.Run], Desired(fleet.Review()));
        Assert.Null(fleet.TaskOf("idle"));
    }

    [Fact]
    public void An_old_agent_gets_no_empty_task_and_removes_a_deleted_job_after_its_upgrade()
    {
        var fleet = ScriptedFleet.Running().Up(s_b with { Protocol = 0 }).Review();
        fleet.Wish("demo", """{"state":"deleted"}""");
        fleet.Review().Pass(Month).Restart();
        fleet.Pass(60);
        Assert.Empty(fleet.Core.Lives);
        Assert.DoesNotContain(fleet.Tasks, static one => one is ("b", { Jobs.Count: 0 }));

        fleet.Up(s_b).Review();
        Assert.Equal((0, 1), (fleet.TaskOf("b")?.Jobs.Count, fleet.TaskOf("b")?.Remove?.Count));
    }

    [Fact]
    public void An_upgraded_agent_without_work_gets_a_task_in_place_of_that_of_the_old_controller()
    {
        var fleet = new ScriptedFleet().Up(s_a with { Protocol = 0 });
        fleet.Board[BulletinTopic.OfFleet(new("a"), BulletinKind.Task)] =
            """{"epoch":1,"controller":"controller","revision":4}"""u8.ToArray();
        fleet.Restart();
        Assert.Empty(fleet.Tasks);

        Assert.Equal(Protocol.Number, fleet.Up(s_a).Review().TaskOf("a")?.Protocol);
    }

    [Fact]
    public void A_job_goes_on_without_an_old_agent_that_is_retired()
    {
        var fleet = ScriptedFleet.Running().Up(s_b with { Protocol = 0 }).Review();

        fleet.Post(fleet.Options.Name, BulletinKind.Config, """{"forgotten":{"b":true}}"""u8.ToArray());

        Assert.Equal(DesiredWork.Run, fleet.Review().TaskOf("a")?.Jobs.Single().Desired);
        Assert.Empty(Problems(fleet));
    }

    private static List<DesiredWork?> Desired(ScriptedFleet fleet) =>
        [fleet.TaskOf("a")?.Jobs.Single().Desired, fleet.TaskOf("b")?.Jobs.Single().Desired];

    private static string Placements(ScriptedFleet fleet) =>
        string.Join(' ', fleet.Core.Lives["demo"].Record.Workers.Select(static one => $"{one.Id}@{one.Agent}#{one.Attempt}"));

    private static List<FleetProblem> Problems(ScriptedFleet fleet) =>
        [.. UpgradeProblems.Find(fleet.Core, new(fleet.Clock, ScriptedFleet.Start), new Effects())];
}
