using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Tests.Problems;

/// <summary>The controller's list of problems, and what its webhook gets.</summary>
[Collection(VirtualClock.Alone)]
public sealed class ProblemTests
{
    private const string Lost = "gw-1: the agent has been lost for 5 min";
    private const string Blind = """{"model":"models/pumps.onnx","refused":"heat is missing"}""";
    private const string Seeing = """{"model":"models/pumps.onnx"}""";

    [Fact]
    public async Task A_healthy_fleet_with_an_upgrade_has_one_empty_list_for_each_start_and_no_message()
    {
        await using var bench = await StartAsync();

        await bench.ShutDownAsync("gw-1");
        await bench.PassAsync(60);
        await bench.UpAsync("gw-1");
        await bench.StartAsync();
        await bench.PassAsync(400);

        Assert.Equal([(1L, 0), (2L, 0)], bench.Lists.Select(static list => (list.Epoch, list.Count)));
        Assert.Empty(await bench.ToldAsync());
    }

    [Fact]
    public async Task A_stopped_agent_whose_state_returns_before_its_life_sign_is_not_lost()
    {
        await using var bench = await StartAsync();
        await bench.ShutDownAsync("gw-1");
        await bench.PassAsync(400);

        await bench.PostAsync("gw-1", BulletinKind.State, """{"agent":"gw-1","incarnation":1,"state":"ready"}""");
        await bench.PassAsync(5);
        await bench.UpAsync("gw-1");
        await bench.PassAsync(60);

        Assert.Equal(0, Assert.Single(bench.Lists).Count);
        Assert.Empty(await bench.ToldAsync());
    }

    [Fact]
    public async Task Old_rights_are_listed_once_all_agents_are_upgraded_and_until_no_gateway_has_them()
    {
        await using var bench = await StartAsync();
        await bench.ChangeAsync(static (core, _) => core.Fleet.Find("gw-1")!.Birth = ScriptedFleet.Birth("gw-1") with { Protocol = 0 });
        await bench.ChangeAsync(static (core, now) => core.Rights.Note(areOld: true, now));
        await bench.PassAsync(10);
        Assert.DoesNotContain("old-rights fleet", bench.Listed);

        // Release 0.6.0 needs an upgrade too, but works with the present rights.
        await bench.ChangeAsync(static (core, _) => core.Fleet.Find("gw-1")!.Birth = ScriptedFleet.Birth("gw-1") with { Protocol = 1 });
        await bench.PassAsync(10);
        Assert.Contains("old-rights fleet", bench.Listed);

        await bench.ChangeAsync(
            static (core, _) =>
                core.Fleet.Find("gw-1")!.Birth = ScriptedFleet.Birth("gw-1") with { Protocol = FlameEdge.Diagnostics.Protocol.Number }
        );
        await bench.PassAsync(10);
        Assert.Equal(["old-rights fleet"], bench.Listed);
        Assert.Contains("'flame-edge fleet init --broker URL'", bench.Lists[^1].Problems[0].Text, StringComparison.Ordinal);

        await bench.PostAsync("gw-1", BulletinKind.State, """{"agent":"gw-1","incarnation":1,"state":"ready","hasOldRights":true}""");
        await bench.ChangeAsync(static (core, now) => core.Rights.Note(areOld: false, now));
        await bench.PassAsync(600);
        Assert.Empty(bench.Listed);
        await bench.PassAsync(70);
        Assert.StartsWith("gw-1 could read other gateways' messages", bench.Lists[^1].Problems[0].Text, StringComparison.Ordinal);

        await bench.PostAsync("gw-1", BulletinKind.State, """{"agent":"gw-1","incarnation":1,"state":"ready"}""");
        await bench.PassAsync(10);
        Assert.Empty(bench.Listed);
    }

    [Fact]
    public async Task A_lost_agent_is_listed_after_15_s_and_keeps_its_time_over_a_restart_at_an_empty_broker()
    {
        await using var bench = await StartAsync();
        var lostAt = UtcSeconds.Cut(bench.Clock.GetUtcNow());
        bench.Lose("gw-1");
        await bench.PassAsync(10);
        Assert.Empty(bench.Listed);
        await bench.PassAsync(10);
        Assert.Equal(["lost agent gw-1"], bench.Listed);

        await bench.StopAsync();
        await bench.Board.ClearAsync(BulletinTopic.OfFleet(new("gw-1"), BulletinKind.Birth), TestContext.Current.CancellationToken);
        await bench.StartAsync();
        await bench.PassAsync(60);

        Assert.Equal([0, 1, 1], bench.Lists.Select(static list => list.Count));
        Assert.Equal(lostAt, bench.Lists[^1].Problems[0].Since);
        await bench.UpAsync("gw-1");
        await bench.PassAsync(5);
        Assert.Empty(bench.Listed);
    }

    [Theory]
    [InlineData("""{"draining":["gw-1"]}""", "gw-1: the agent is drained")]
    [InlineData("""{"forgotten":{"gw-1":true}}""", "gw-1: the agent is retired")]
    public async Task An_agent_that_is_drained_or_forgotten_is_no_problem(string config, string ending)
    {
        await using var bench = await StartAsync();
        bench.Lose("gw-1");
        await bench.PassAsync(310);

        await bench.PostAsync("controller", BulletinKind.Config, config);
        await bench.PassAsync(400);

        Assert.Empty(bench.Listed);
        Assert.Equal([Lost, ending], await bench.ToldAsync());
    }

    [Fact]
    public async Task A_standby_reports_only_the_end_of_what_the_former_controller_has_reported_which_stays_silent_later()
    {
        await using var bench = await StartAsync();
        await bench.StartAsync("b", isStandby: true, "has a copy of 'controller'");
        bench.Lose("gw-1");
        await bench.PassAsync(320);
        var problem = Assert.Single(bench.Lists[^1].Problems);

        await bench.StopAsync();
        await bench.Clock.PassUntilAsync(() => bench.Lists[^1].Controller == "b", bench.Log.ToString);
        await bench.PassAsync(400);
        Assert.Equal([problem], bench.Lists.Single(static list => list.Controller == "b").Problems);
        await bench.UpAsync("gw-1");
        await bench.PassAsync(10);
        await bench.StartAsync(isStandby: true, until: "has a copy of 'b'");
        await bench.StopAsync("b");
        await bench.Clock.PassUntilAsync(() => bench.Lists[^1].Controller == "controller", bench.Log.ToString);
        await bench.PassAsync(10);

        Assert.Equal([Lost], await bench.ToldAsync());
        Assert.Equal(["gw-1: the agent is back"], await bench.ToldAsync("b"));
    }

    [Theory]
    [InlineData("stopped", "the job is stopped")]
    [InlineData("deleted", "the job is deleted")]
    [InlineData(null, "the job runs again")]
    public async Task A_refused_job_begins_once_over_a_restart_and_ends_when_the_operator_acts(string? wish, string ending)
    {
        await using var bench = await StartAsync();
        await bench.AskAsync("demo", ScriptedFleet.Job(fleet: """{"patience":"30s"}"""));
        await bench.PassAsync(45);
        await bench.StartAsync();
        await bench.PassAsync(10);
        Assert.Equal(["failed-job job demo"], bench.Listed);

        await bench.AskAsync("demo", wish is null ? ScriptedFleet.Job() : $$"""{"state":"{{wish}}"}""");
        await bench.PassAsync(10);

        Assert.Empty(bench.Listed);
        Assert.Collection(
            await bench.ToldAsync(),
            static began => Assert.StartsWith("controller: job demo: the job was refused: ", began, StringComparison.Ordinal),
            ended => Assert.Equal($"controller: job demo: {ending}", ended)
        );
    }

    [Fact]
    public async Task A_repeating_job_is_one_problem_until_a_run_completes()
    {
        await using var bench = await StartAsync();
        await bench.AskAsync("demo", ScriptedFleet.Job(fleet: """{"patience":"30s","repeat":"1h"}"""));
        await bench.PassAsync(45);

        await bench.ChangeAsync(static (core, now) => core.Lives["demo"].Record.OverSince = now.World.AddHours(-1));
        await bench.PassAsync(10);
        await bench.ChangeAsync(
            static (core, now) =>
            {
                Assert.Equal((2, false), (core.Lives["demo"].Record.Run, core.Lives["demo"].IsOver));
                core.Lives["demo"].Ending.End(JobPhase.Completed, "done", now);
            }
        );
        await bench.PassAsync(10);

        Assert.Equal([0, 1, 0], bench.Lists.Select(static list => list.Count));
        Assert.Equal("controller: job demo: a run has ended without a fault", (await bench.ToldAsync())[1..].Single());
    }

    [Fact]
    public async Task A_monitor_without_its_model_is_one_problem_also_if_its_report_is_late_after_a_restart()
    {
        await using var bench = await StartAsync();
        await ReportAsync(bench, Blind);
        await bench.PassAsync(40);
        Assert.Equal(["unusable-model monitor pumps on gw-1"], bench.Listed);

        await bench.StartAsync();
        await bench.PassAsync(20);
        await ReportAsync(bench, Blind);
        await bench.PassAsync(40);
        await ReportAsync(bench, Seeing);
        await bench.PassAsync(10);

        Assert.Equal([0, 1, 1, 0], bench.Lists.Select(static list => list.Count));
        Assert.Collection(
            await bench.ToldAsync(),
            static began => Assert.Matches("^gw-1: monitor pumps: .*heat is missing", began),
            static ended => Assert.Equal("gw-1: monitor pumps: the fault of its model has ended", ended)
        );
    }

    [Fact]
    public async Task A_short_fault_of_a_monitor_at_its_start_or_a_fault_of_a_stopped_one_sends_no_message()
    {
        await using var bench = await StartAsync();
        await bench.UpAsync("gw-1");
        await ReportAsync(bench, Blind);
        await bench.PassAsync(5);
        await ReportAsync(bench, Seeing);
        await bench.PassAsync(5);
        Assert.Equal([0, 1, 0], bench.Lists.Select(static list => list.Count));

        await bench.ShutDownAsync("gw-1");
        await bench.PassAsync(5);
        await ReportAsync(bench, Blind);
        await bench.PassAsync(60);

        Assert.Empty(bench.Listed);
        Assert.Empty(await bench.ToldAsync());
    }

    [Fact]
    public async Task A_refused_version_and_changed_labels_are_reported_once_and_are_not_listed()
    {
        await using var bench = await StartAsync();
        await bench.AskAsync("demo", ScriptedFleet.Job());
        await bench.PassAsync(5);

        await bench.ChangeAsync(
            static (core, now) =>
            {
                var record = core.Lives["demo"].Record;
                var version = new StoredVersion { Predictor = new('a', 64), IsMade = true };
                var result = new ResultRecord
                {
                    Versions = [version],
                    Run = new() { FormerScore = ModelScore.Of(0.33, null) },
                };
                result.Reject(version, VersionState.Refused, "it names faults that are none");
                record.Results = [result];
                record.Start = new(new('b', 64), "demo@bbbbbbbb", ModelScore.Of(1, null));
                record.EvaluationRows = 100;
                core.Lives["demo"].Ending.End(JobPhase.Completed, "done", now);
            }
        );
        await bench.PassAsync(10);
        await bench.StartAsync();
        await bench.PassAsync(10);

        Assert.Empty(bench.Listed);
        Assert.Collection(
            await bench.ToldAsync(),
            static one => Assert.Equal("controller: job demo: demo@aaaaaaaa has not passed its trial: it names faults that are none", one),
            static one => Assert.Contains("had accuracy 1.00, and has 0.33", one, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_thousand_lost_agents_make_a_short_list_and_few_messages_and_hide_no_job()
    {
        await using var bench = new ProblemBench();
        var agents = Enumerable.Range(0, 1000).Select(static index => $"gw-{index}").ToList();
        foreach (var agent in agents)
        {
            await bench.UpAsync(agent);
        }

        await bench.StartAsync();
        await bench.PassAsync(5);
        agents.ForEach(bench.Lose);
        await bench.AskAsync("demo", ScriptedFleet.Job(fleet: """{"patience":"30s"}"""));
        await bench.PassAsync(320);

        var list = bench.Lists[^1];
        Assert.Equal((1001, 50, 951), (list.Count, list.Problems.Count, list.More?["lost"]));
        Assert.Contains("failed-job job demo", bench.Listed);
        Assert.InRange(bench.Lists.Count, 3, 5);
        var messages = await bench.MessagesAsync();
        Assert.Equal(1001, messages.Sum(static message => message.Count));
        Assert.InRange(messages.Count, 1, 100);
    }

    [Fact]
    public void The_longest_texts_leave_room_for_a_signature()
    {
        var name = new string('n', 36);
        var problems = Enumerable
            .Range(0, 60)
            .Select(index => new FleetProblem
            {
                Kind = ProblemKinds.Listed[index % ProblemKinds.Listed.Count],
                Agent = $"{index}",
                Text = new('ü', index),
            })
            .Select(problem =>
                // The text of an upgrade has only our own words and the name of a program.
                problem.Kind == ProblemKinds.Upgrade
                    ? problem with
                    {
                        Text = new('u', 400),
                    }
                    : problem with
                    {
                        Job = name,
                        Dataset = name,
                        Text = problem.Text + new string('ü', 440),
                    }
            )
            .ToList();

        var listed = ProblemChoice.Of(problems);
        var list = new ProblemList
        {
            Controller = name,
            Epoch = long.MaxValue,
            Session = name,
            Revision = long.MaxValue,
            Count = problems.Count,
            Problems = listed,
            More = ProblemChoice.Rest(problems, listed),
        };

        // Beside five texts that consist of escapes, the last kinds are only counted.
        Assert.Equal(ProblemKinds.Listed.Take(6), listed.Select(static problem => problem.Kind));
        Assert.Equal(ProblemKinds.Listed.Order(), list.More?.Keys.Order());
        Assert.InRange(FleetJson.Write(list, FleetJson.Default.ProblemList).Length, 12_000, 16_384 - 850 - 40);
    }

    [Theory]
    [InlineData("")]
    [InlineData("""{"controller":"old","epoch":1,"session":"x","revision":1,"count":0,"problems":[]}""")]
    public async Task A_list_that_another_has_replaced_is_published_again_once(string other)
    {
        await using var bench = await StartAsync();
        var json = Encoding.UTF8.GetBytes(other);

        await bench.Board.PostAsync(ProblemList.Topic, json, TestContext.Current.CancellationToken);
        await bench.PassAsync(120);

        Assert.Equal("controller", bench.Lists[^1].Controller);
        Assert.Equal(2, bench.Lists.Count(static list => list.Controller == "controller"));
    }

    private static Task ReportAsync(ProblemBench bench, string json) =>
        bench.ChangeAsync((core, _) => core.Monitors.Take("gw-1", "pumps", Encoding.UTF8.GetBytes(json)));

    private static async Task<ProblemBench> StartAsync()
    {
        var bench = new ProblemBench();
        await bench.UpAsync("gw-1");
        await bench.StartAsync();
        await bench.PassAsync(10);
        return bench;
    }
}
