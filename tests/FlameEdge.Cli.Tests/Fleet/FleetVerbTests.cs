using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The verbs over a running fleet, as people and scripts use them.</summary>
[Trait("group", "broker")]
public class FleetVerbTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task A_job_is_planned_submitted_followed_paused_stopped_fetched_and_deleted()
    {
        // A checkpoint of this optimizer holds more than the model.
        var file = fleet.JobFile("demo", rounds: 1_000_000, more: "optimizer: fedadam");

        var planned = await fleet.AskAsync("job", "plan", file, "--format", "json");
        Assert.True(Json(planned).GetProperty("fits").GetBoolean(), planned.Output);
        Assert.All(Json(planned).GetProperty("workers").EnumerateArray(), worker =>
            Assert.Equal("edge-1", worker.GetProperty("agent").GetString())
        );

        var submitted = await fleet.AskAsync("job", "submit", file, "--with-data", "--format", "json");
        Assert.Equal((0, "demo"), (submitted.Code, Json(submitted).GetProperty("job").GetString()));
        var again = fleet.AskAsync("job", "submit", file, "--with-data", "--format", "json");
        Assert.Equal(Json(submitted).GetProperty("generation").GetString(), Json(await again).GetProperty("generation").GetString());
        await fleet.StateAsync("demo", "running");

        var watch = fleet.AskAsync("job", "watch", "demo");
        var logs = fleet.AskAsync("job", "logs", "demo");
        var list = fleet.AskAsync("job", "list", "--format", "json");
        var show = fleet.AskAsync("job", "show", "demo");
        Assert.Contains(Json(await list).EnumerateArray(), job => job.GetProperty("job").GetString() == "demo");
        Assert.Contains("trainer_0", (await show).Output, StringComparison.Ordinal);

        Assert.StartsWith("demo: paused", (await fleet.AskAsync("job", "pause", "demo")).Output, StringComparison.Ordinal);
        Assert.Equal("running", Json(await fleet.AskAsync("job", "resume", "demo", "--format", "json")).GetProperty("state").GetString());
        await CheckpointAsync("demo");
        Assert.Equal(0, (await fleet.AskAsync("job", "stop", "demo")).Code);
        Assert.All(await Task.WhenAll(watch, logs), ended =>
        {
            Assert.Equal((0, ""), (ended.Code, ended.Error));
            Assert.Contains("demo: paused", ended.Output, StringComparison.Ordinal);
            Assert.StartsWith("demo: stopped", ended.Output.TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
            Assert.DoesNotContain('\u001b', ended.Output);
        });

        var fetched = await fleet.AskAsync("job", "show", "demo", "--out", fleet.PathOf("out"));
        Assert.True(fetched.Code == 0, fetched.Error);
        Assert.True(new FileInfo(Path.Combine(fleet.PathOf("out"), "model.parameters")).Length > 0);
        var inspected = await Outcome.OfAsync("model", "inspect", Path.Combine(fleet.PathOf("out"), "model.onnx"));
        Assert.True(inspected.Code == 0, inspected.Error);
        var predicted = await Outcome.OfAsync(
            "model",
            "predict",
            Path.Combine(fleet.PathOf("out"), "predictor.onnx"),
            fleet.PathOf("rows.csv")
        );
        Assert.True(predicted.Code == 0, predicted.Error);
        Assert.StartsWith("x,y,label,class,confidence\n", predicted.Output, StringComparison.Ordinal);

        Assert.Equal("demo: deleted", (await fleet.AskAsync("job", "delete", "demo")).Output.Trim());
        (await fleet.AskAsync("job", "show", "demo")).IsRefusal(ExitCode.BadJob, "has no job 'demo'");
    }

    [Fact]
    public async Task A_submission_that_is_watched_ends_with_the_job_and_a_refusal_says_why()
    {
        var done = await fleet.AskAsync("job", "submit", fleet.JobFile("short", rounds: 2), "--with-data", "--watch");
        Assert.True(done.Code == 0, $"{done.Error}{done.Output}\n{fleet.Output}");
        Assert.Contains("short: completed, round 2/2", done.Output, StringComparison.Ordinal);
        Assert.Empty(fleet.ReadableByOthers());

        var plain = await fleet.AskAsync("job", "submit", fleet.JobFile("plain", rounds: 2), "--with-data", "--watch", "--no-events");
        Assert.Contains("plain: completed, round 2/2", plain.Output, StringComparison.Ordinal);
        Assert.DoesNotContain('{', plain.Output);

        var other = await fleet.AskAsync(
            "job",
            "submit",
            fleet.JobFile("poor", rounds: 2, needs: "{ memory: 900TB }", more: "fleet: { patience: 1s }"),
            "--watch"
        );
        Assert.Equal(ExitCode.BadJob, other.Code);
        Assert.Contains("memory: needs", other.Output, StringComparison.Ordinal);
        Assert.Equal(0, (await fleet.AskAsync("job", "stop", "poor")).Code);

        // A short job may end before its watch has subscribed to the events.
        var file = fleet.JobFile("unending", rounds: 1_000_000);
        var unending = await fleet.AskUntilAsync(" round: {", "job", "submit", file, "--with-data", "--watch");
        Assert.Equal(0, (await fleet.AskAsync("job", "stop", "unending")).Code);
        Assert.Contains(" round: {", unending.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_of_a_killed_device_is_shown_as_lost_though_its_last_state_says_running()
    {
        Assert.Equal(0, (await fleet.AskAsync("job", "submit", fleet.JobFile("left", rounds: 2), "--with-data", "--watch")).Code);
        var generation = Json(await fleet.AskAsync("job", "show", "left", "--format", "json")).GetProperty("generation").GetString();
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url), Prefix = "outside" },
            new("writer"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        await PostAsync("alive", """{"session":"s","connection":1,"state":"lost"}""");
        await PostAsync(
            "state",
            """{"agent":"gone-1","incarnation":1"""
                + $$""","state":"busy","work":[{"job":"left","generation":"{{generation}}","worker":"trainer_7","attempt":1"""
                + ""","phase":"running"}]}"""
        );

        var show = await fleet.AskAsync("job", "show", "left");
        await PostAsync("alive", "");
        await PostAsync("state", "");

        Assert.Matches(@"trainer_7 +gone-1 +1 +lost", show.Output);

        Task PostAsync(string kind, string json) =>
            session.PublishAsync(
                $"flameedge/fleet/gone-1/{kind}",
                Encoding.UTF8.GetBytes(json),
                retain: true,
                TestContext.Current.CancellationToken
            );
    }

    [Fact]
    public async Task Figures_of_a_controller_that_keeps_silent_are_shown_with_their_time()
    {
        // As one does whose disk is full.
        await using var mute = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("mute"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var topic = BulletinTopic.OfJob(new("stuck"), new("mute"), BulletinKind.State);
        await mute.Bulletin.PostAsync(
            topic,
            (
                """{"job":"stuck","generation":"g","state":"running","round":7,"rounds":9"""u8
                + ""","controller":"mute","epoch":1,"time":"2026-03-01T12:00:05Z"}"""u8
            ).ToArray(),
            TestContext.Current.CancellationToken
        );

        var list = fleet.AskAsync("job", "list", "--controller", "mute", "--format", "json");
        var show = fleet.AskAsync("job", "show", "stuck", "--controller", "mute");
        var stuck = Json(await list).EnumerateArray().Single(job => job.GetProperty("job").GetString() == "stuck");
        await show;
        await mute.Bulletin.ClearAsync(topic, TestContext.Current.CancellationToken);

        const string doubt = "controller 'mute' does not answer, and its log says why; at 2026-03-01 12:00:05Z the job was running";
        Assert.Equal(
            ("unknown", 7, doubt),
            (stuck.GetProperty("state").GetString(), stuck.GetProperty("round").GetInt32(), stuck.GetProperty("reason").GetString())
        );
        Assert.Equal($"warning: {doubt}\n", (await show).Error);
    }

    [Fact]
    public async Task Who_is_interrupted_while_watching_is_told_that_the_job_goes_on()
    {
        var watched = await fleet.AskUntilAsync(
            "long: running",
            "job",
            "submit",
            fleet.JobFile("long", rounds: 1_000_000),
            "--with-data",
            "--watch"
        );

        Assert.Equal(ExitCode.Interrupted, watched.Code);
        Assert.Equal(
            "interrupted; 'long' continues: `flame-edge job watch long` shows it again, `flame-edge job stop long` ends it",
            watched.LastLine
        );
        await fleet.StateAsync("long", "running");
        Assert.Equal(0, (await fleet.AskAsync("job", "delete", "long")).Code);
    }

    [Fact]
    public async Task The_fleet_is_watched_line_by_line_until_interrupted()
    {
        var watched = await fleet.AskUntilAsync("edge-1: ", "fleet", "watch");

        Assert.Equal((ExitCode.Ok, ""), (watched.Code, watched.Error));
        Assert.Matches("^edge-1: [a-z]+, .+", watched.Output);
        Assert.DoesNotContain('\u001b', watched.Output);
    }

    [Fact]
    public async Task The_fleet_is_listed_shown_and_drained()
    {
        var list = fleet.AskAsync("fleet", "list");
        var show = fleet.AskAsync("fleet", "show", "edge-1");
        Assert.Contains("edge-1", (await list).Output, StringComparison.Ordinal);
        Assert.Equal("edge-1", Json(await show).GetProperty("birth").GetProperty("agent").GetString());
        Assert.Equal("no agent is drained", (await fleet.AskAsync("fleet", "drain", "edge-1", "--undo")).Output.Trim());
        (await fleet.AskAsync("fleet", "drain", "edge-1", "--controller", "nobody")).IsRefusal(
            ExitCode.BadJob,
            "controller 'nobody' has never connected to this broker"
        );
    }

    [Fact]
    public async Task Keys_of_a_devices_configuration_are_set_and_removed_and_the_others_stay()
    {
        await using var device = await fleet.JoinAsync("room-1");
        var set = await fleet.AskAsync(
            "fleet",
            "config",
            "room-*",
            "--set",
            "labels.room=kitchen",
            "--set",
            "labels.floor=2",
            "--set",
            "limits.trainingWindows=[\"22:00-06:00\"]"
        );
        Assert.Equal((0, "room-1: in force\n"), (set.Code, set.Output));

        Assert.Equal(
            0,
            (
                await fleet.AskAsync(
                    "fleet",
                    "config",
                    "room-1",
                    "--set",
                    "labels.floor=3",
                    "--set",
                    "limits.workers=2",
                    "--remove",
                    "limits.trainingWindows"
                )
            ).Code
        );
        Assert.Equal(
            """room-1: {"labels":{"room":"kitchen","floor":"3"},"limits":{"workers":2}}""",
            (await fleet.AskAsync("fleet", "config", "room-?")).Output.Trim()
        );
        Assert.Equal(
            "kitchen",
            Json(await fleet.AskAsync("fleet", "show", "room-1")).GetProperty("birth").GetProperty("labels").GetProperty("room").GetString()
        );

        // A text as it is saved is what another broker gets.
        var saved = await fleet.AskAsync("fleet", "config", "*", "--format", "json");
        File.WriteAllText(fleet.PathOf("texts.json"), saved.Output);
        Assert.Equal(0, (await fleet.AskAsync("fleet", "config", "room-1", "--replace", "--set", "labels.room=hall")).Code);
        Assert.Equal(
            (0, "room-1: in force\n"),
            await fleet.AskAsync("fleet", "config", "*", "--from", fleet.PathOf("texts.json")) is var back
                ? (back.Code, back.Output)
                : default
        );
        Assert.Equal(saved.Output, (await fleet.AskAsync("fleet", "config", "*", "--format", "json")).Output);

        await device.StopAsync();
        Assert.Contains(
            "room-1: published; it is offline",
            (await fleet.AskAsync("fleet", "config", "room-1", "--remove", "labels.floor")).Output,
            StringComparison.Ordinal
        );
        await fleet.AskAsync("fleet", "forget", "room-1");
        await fleet.UntilNothingStandsAsync("room-1");
    }

    [Theory]
    [InlineData("there is no such key (did you mean 'limits.workers'?)", "edge-1", "--set", "limits.worker=2")]
    [InlineData("only the gateway itself sets this key", "edge-1", "--set", "name=x")]
    [InlineData("is not key=value", "edge-1", "--set", "labels.room")]
    [InlineData("must be a whole number from 1 to 1024", "edge-1", "--set", "limits.threads=many")]
    [InlineData("telemetry[0].fields", "edge-1", "--set", """telemetry=[{"name":"a"}]""")]
    [InlineData("no agent at this broker is named 'kitchen-*'", "kitchen-*", "--set", "labels.room=x")]
    public async Task A_change_that_devices_would_refuse_is_refused_before_anything_is_posted(string why, params string[] words) =>
        (await fleet.AskAsync(["fleet", "config", .. words])).IsRefusal(ExitCode.BadJob, why);

    [Fact]
    public async Task A_retired_device_leaves_nothing_behind_and_comes_back_when_it_is_taken_back()
    {
        await using var device = await fleet.JoinAsync("old-1");
        (await fleet.AskAsync("fleet", "forget", "old-2")).IsRefusal(ExitCode.BadJob, "did you mean 'old-1'?");
        File.WriteAllText(fleet.PathOf("rights"), "user edge-1\ntopic read a\n\nuser old-1\ntopic read b\n");

        var forgotten = await fleet.AskAsync("fleet", "forget", "old-1", "--rights", fleet.PathOf("rights"), "--broker-type", "mosquitto");
        Assert.True(forgotten.Code == 0, forgotten.Error);
        Assert.Equal("user edge-1\ntopic read a\n", File.ReadAllText(fleet.PathOf("rights")));
        await device.StopAsync();
        await fleet.UntilNothingStandsAsync("old-1");
        Assert.Equal(0, (await fleet.AskAsync("fleet", "forget", "old-1")).Code);

        Assert.Contains("takes old-1 back", (await fleet.AskAsync("fleet", "forget", "old-1", "--undo")).Output, StringComparison.Ordinal);
        await (await fleet.JoinAsync("old-1")).DisposeAsync();
        await fleet.AskAsync("fleet", "forget", "old-1");
        await fleet.UntilNothingStandsAsync("old-1");
    }

    [Fact]
    public async Task Nothing_is_retired_without_a_controller_or_before_all_parts_can_be_done()
    {
        (await fleet.AskUntilConnectedAsync("fleet", "forget", "edge-1", "--controller", "nobody", "--timeout", "1")).IsRefusal(
            ExitCode.TimedOut,
            "controller 'nobody' did not answer"
        );
        (await fleet.AskAsync("fleet", "forget", "controller")).IsRefusal(ExitCode.BadJob, "'controller' is a controller or an operator");
        (await fleet.AskAsync("fleet", "forget", "edge-1", "--rights", fleet.PathOf("rights"))).IsRefusal(
            ExitCode.BadJob,
            "--broker-type is missing"
        );
        Assert.Contains("edge-1", (await fleet.AskAsync("fleet", "list", "--format", "json")).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "controllers": ["boss", null] }""", "controllers[1] is nothing")]
    [InlineData("""{ "controllers": ["boss*"] }""", "'boss*' is not the name")]
    [InlineData("""{ "operators": ["desk"] }""", "lists no controllers")]
    [InlineData("""{ "controllers": ["boss"], "requireSigned": true }""", "list 'controllers' and 'operators'")]
    public async Task A_policy_that_says_nothing_clear_is_refused(string policy, string why)
    {
        var file = fleet.PathOf($"{Guid.NewGuid():n}.json");
        File.WriteAllText(file, policy);
        (await fleet.AskAsync("fleet", "list", "--policy", file)).IsRefusal(ExitCode.BadJob, file, why);
    }

    [Fact]
    public async Task A_slow_line_hides_no_agent()
    {
        await using var line = new LineProxy(() => new Uri(fleet.Url).Port) { BytesPerSecond = 130 };

        var list = await Outcome.OfAsync("fleet", "list", "--broker", $"mqtt://127.0.0.1:{line.Port}", "--timeout", "60");

        Assert.Contains("edge-1", list.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rights_are_made_out_for_the_agents_that_are_there()
    {
        var rights = await fleet.AskAsync("topology", "acl", "--fleet", "--broker-type", "mosquitto", "--name", "desk");

        Assert.True(rights.Code == 0, rights.Error);
        Assert.Contains("user edge-1\ntopic write flameedge/fleet/edge-1/alive", rights.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Names_nobody_knows_are_refused_with_the_nearest()
    {
        var refusals = await Task.WhenAll(
            fleet.AskAsync("fleet", "show", "edge-2"),
            fleet.AskAsync("fleet", "drain", "egde-1"),
            fleet.AskAsync("job", "watch", "nothing"),
            fleet.AskAsync("job", "logs", "nothing"),
            fleet.AskAsync("job", "show", "nothing"),
            fleet.AskAsync("job", "pause", "nowhere"),
            fleet.AskAsync("job", "resume", "nowhere"),
            fleet.AskAsync("job", "stop", "nowhere")
        );
        Assert.All(refusals[..2], refusal =>
            refusal.IsRefusal(ExitCode.BadJob, "there is no agent", "did you mean 'edge-1'?", "fleet list")
        );
        Assert.All(refusals[2..5], refusal => refusal.IsRefusal(ExitCode.BadJob, "has no job 'nothing'", "job list"));
        Assert.All(refusals[5..], refusal => refusal.IsRefusal(ExitCode.BadJob, "there is no job 'nowhere' here"));
    }

    [Fact]
    public async Task The_doctor_finds_everything_well_and_says_what_is_not()
    {
        // The list may still have the refused job of another test.
        await using var client = new FlameEdgeClient(fleet.Url);
        await Eventually.HoldsAsync(async () => (await client.ListProblemsAsync(TestContext.Current.CancellationToken)).Count == 0);
        var well = fleet.AskAsync("doctor", "--state", fleet.PathOf("doctor"));
        var alone = await fleet.AskAsync("doctor", "--state", fleet.PathOf("doctor"), "--controller", "nobody");
        Assert.Equal(ExitCode.TimedOut, alone.Code);
        Assert.Contains("BAD  controller: 'nobody' has never connected to this broker", alone.Output, StringComparison.Ordinal);
        Assert.True((await well).Code == 0, (await well).Output);
        Assert.DoesNotContain("BAD", (await well).Output, StringComparison.Ordinal);
        Assert.Contains($"version: FlameEdge {BuildVersion.Current}\n", alone.Output, StringComparison.Ordinal);
        var file = fleet.PathOf("taken");
        File.WriteAllText(file, "");
        Assert.Equal(ExitCode.BadState, (await Outcome.OfAsync("doctor", "--state", file)).Code);
    }

    [Fact]
    public async Task The_doctor_names_agents_that_refuse_their_configuration_with_the_reason()
    {
        await using var device = await fleet.JoinAsync("odd-1");
        await using var session = new OperatorSession(
            await OperatorSession.VisitAsync(
                new MqttOptions { Broker = new(fleet.Url) },
                "desk",
                TimeSpan.FromSeconds(10),
                TimeProvider.System,
                null,
                TestContext.Current.CancellationToken
            ),
            new("controller"),
            TimeSpan.FromSeconds(10)
        );

        var odd = await AskAsync("""{"limits":{"workers":"many"}}""");
        Assert.Equal(ExitCode.BadJob, odd.Code);
        Assert.Contains("BAD  configuration of odd-1: limits.workers is refused: ", odd.Output, StringComparison.Ordinal);
        Assert.Contains(
            "BAD  configuration of odd-1: the published text is refused: ",
            (await AskAsync("limits")).Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("configuration", (await AskAsync("{}")).Output, StringComparison.Ordinal);
        await device.StopAsync();
        await fleet.AskAsync("fleet", "forget", "odd-1");
        await fleet.UntilNothingStandsAsync("odd-1");

        async Task<Outcome> AskAsync(string text)
        {
            var json = Encoding.UTF8.GetBytes(text);
            await session.Bulletin.PostAsync(
                BulletinTopic.OfFleet(new("odd-1"), BulletinKind.Config),
                json,
                TestContext.Current.CancellationToken
            );
            Assert.Single(
                await ConfigAnswers.ReadAsync(
                    session,
                    new Dictionary<string, byte[]> { ["odd-1"] = json },
                    TimeSpan.FromSeconds(20),
                    TestContext.Current.CancellationToken
                )
            );
            return await fleet.AskAsync("doctor", "--state", fleet.PathOf("doctor"));
        }
    }

    [Fact]
    public async Task The_doctor_shows_what_agents_collect_and_drop()
    {
        var hub = new AgentId("hub");
        var topic = BulletinTopic.OfFleet(hub, BulletinKind.Birth);
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            hub,
            cancellationToken: TestContext.Current.CancellationToken
        );
        await session.Bulletin.PostAsync(
            topic,
            """
            { "agent": "hub", "incarnation": 1, "version": "test",
              "hardware": { "architecture": "x64", "cores": 1, "memoryBytes": 1, "freeStorageBytes": 1 }, "limits": {}, "telemetry": {
                "ovens": { "messages": 900, "rows": { "cold": 3, "hot": 40 }, "dropped": { "malformed door": 2 } },
                "drills": { "messages": 50, "rows": { "sharp": 9 }, "dropped": { "malformed speed": 50 }, "droppedPercent": 100 },
                "saws": { "messages": 20, "rows": {}, "dropped": { "malformed speed": 20 } },
                "taps": { "messages": 0, "rows": {}, "dropped": {} } } }
            """u8.ToArray(),
            TestContext.Current.CancellationToken
        );

        var asked = await fleet.AskAsync("doctor", "--state", fleet.PathOf("doctor"));
        await session.Bulletin.ClearAsync(topic, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.BadData, asked.Code);
        Assert.Contains(
            "ok   telemetry ovens on hub: 43 rows (hot 40, cold 3) of 900 messages; dropped: malformed door 2",
            asked.Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "BAD  telemetry drills on hub: 9 rows (sharp 9) of 50 messages; dropped: malformed speed 50",
            asked.Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "BAD  telemetry saws on hub: no rows of 20 messages; dropped: malformed speed 20; the log of hub shows",
            asked.Output,
            StringComparison.Ordinal
        );
        Assert.Contains("BAD  telemetry taps on hub: no rows of 0 messages; no message since", asked.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("long", "reaction-times")]
    public async Task A_controller_that_does_not_answer_is_waited_for_as_long_as_was_said()
    {
        var start = TimeProvider.System.GetTimestamp();
        (await fleet.AskUntilConnectedAsync("job", "stop", "demo", "--controller", "nobody", "--timeout", "0.5")).IsRefusal(
            ExitCode.TimedOut,
            "'nobody' did not answer within 0.5 s",
            "--controller"
        );
        Assert.True(TimeProvider.System.GetElapsedTime(start).TotalSeconds >= 0.4);
        TimeTaken.AtMost(TimeSpan.FromSeconds(10), start);
    }

    [Fact]
    public async Task A_broker_that_is_not_there_has_its_own_exit_code()
    {
        (await Outcome.OfAsync("job", "list", "--broker", "mqtt://127.0.0.1:1", "--timeout", "0.5")).IsRefusal(
            ExitCode.BrokerUnreachable,
            "127.0.0.1:1"
        );
    }

    [Theory]
    [InlineData("--timeout", "--timeout", "soon")]
    [InlineData("--timeout", "--timeout", "0")]
    [InlineData("--timeout", "--timeout", "86401")]
    [InlineData("--timeout", "--timeout", "nan")]
    [InlineData("--controller", "--controller", "a/b")]
    [InlineData("--name", "--name", "Ä")]
    [InlineData("--prefix", "--prefix", "a/b")]
    [InlineData("xml", "--format", "xml")]
    [InlineData("--broker", "--broker", "http://x")]
    [InlineData("3.1.1", "--protocol", "4")]
    public async Task What_no_option_can_mean_is_refused_before_anything_is_asked(string named, string option, string value)
    {
        string[] broker = option == "--broker" ? [] : ["--broker", "mqtt://127.0.0.1:1"];
        var refused = await Outcome.OfAsync(["job", "list", option, value, .. broker]);
        Assert.Equal((ExitCode.BadJob, ""), (refused.Code, refused.Output));
        Assert.Contains(named, refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operators_visit_leaves_nothing_at_the_broker()
    {
        Assert.Equal(0, (await fleet.AskAsync("job", "list", "--name", "visitor")).Code);
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri(fleet.Url) },
            new AgentId("observer"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        Assert.Null(
            await session.Bulletin.ReadAsync(
                BulletinTopic.OfFleet(new AgentId("visitor"), BulletinKind.Alive),
                TimeSpan.FromSeconds(0.5),
                TestContext.Current.CancellationToken
            )
        );
        Assert.NotNull(
            await session.Bulletin.ReadAsync(
                BulletinTopic.OfFleet(new AgentId("edge-1"), BulletinKind.Alive),
                TimeSpan.FromSeconds(5),
                TestContext.Current.CancellationToken
            )
        );
    }

    private async Task CheckpointAsync(string job)
    {
        await fleet.StateAsync(job, "running");
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri(fleet.Url) },
            new AgentId("observer"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Eventually.Limit);
        await foreach (var notice in session.Bulletin.WatchAsync(BulletinTopic.AnyOfJob(new JobId(job), BulletinKind.Spec), bound.Token))
        {
            using var summary = JsonDocument.Parse(notice.Json);
            if (summary.RootElement.TryGetProperty("checkpoint", out _))
            {
                return;
            }
        }
    }
}
