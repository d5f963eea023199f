using FlameEdge.Channels;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The button that starts a dataset's job, the table of who knows what, and a finished job, in a real browser.</summary>
[Trait("group", "all")]
public sealed class LearningTests(Chromium chromium)
{
    private const int Phone = 390;
    private const string Generation = "0123456789ab";

    // Also no table is wider than its frame.
    private const string FitsWindow =
        "[document.documentElement, ...document.querySelectorAll('#job-view .sheet')]"
        + ".every(one => one.scrollWidth <= one.clientWidth)";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, "\"live\"")]
    [InlineData(true, "\"repeat\"")]
    public async Task The_button_submits_the_job_of_a_dataset_and_is_gone_while_that_runs(bool isShared, string key)
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        var gateway = await AddGatewayAsync(fleet, "gw-1");
        await AddGatewayAsync(fleet, "gw-2");
        var submitted = AcceptAsync(controller);
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.UntilAsync("document.querySelector('.together li p')?.textContent === 'presses on 2 gateways'");

        await tab.Page.EvaluateExpressionAsync($"document.querySelector('.together input').checked = {(isShared ? "true" : "false")}");
        await tab.PressAsync("Learn together");

        await tab.UntilAsync("location.hash === '#job=presses' && document.querySelector('.job-title .state').textContent === 'Running'");
        Assert.Contains(key, await submitted, StringComparison.Ordinal);
        await tab.GoToPartAsync(string.Empty);
        await tab.UntilAsync("!document.querySelector('#overview-view').hidden && document.querySelector('.together').hidden");

        // Monitors keep the model of a deleted job.
        await PostAsync(
            gateway,
            "press-gw-1",
            new()
            {
                Device = "press-gw-1",
                Since = OpenPage.Noon,
                Class = "ok",
                Place = "Hall 9",
            }
        );
        await tab.UntilAsync("document.querySelector('#overview-view').innerText.includes('Hall 9')");
        await controller.Bulletin.ClearAsync(BulletinTopic.OfJob(new("presses"), controller.Agent, BulletinKind.State), Token);
        await tab.UntilAsync("!document.querySelector('.together').hidden");
    }

    [Fact]
    public async Task A_page_that_opens_later_shows_who_knows_what_and_its_story_has_no_request_in_vain()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await PostJobAsync(controller, null);
        await AddSiteAsync(fleet, 0, new("ok", 115), new("bearing", 115) { CanHelp = true }, new("leak", 4) { HelpsFrom = 5 });
        var site = await AddSiteAsync(fleet, 1, new("ok", 58), new("leak", 0), new("bearing", 0) { From = "gw-1", Bytes = 536 });
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=presses"), Phone);

        await tab.UntilAsync("document.querySelectorAll('.knowledge tbody tr').length === 2");
        Assert.Equal(
            "Gateway|ok|bearing|leak|gw-1|115 rows|115 rows, can help|4 rows; can help from 5|gw-2|58 rows|from gw-1, 536 bytes|–",
            await tab.ReadAsync("[...document.querySelectorAll('.knowledge :is(th, td)')].map(one => one.textContent).join('|')")
        );
        Assert.Equal("true", await tab.ReadAsync(FitsWindow));

        CanoeEvent step = new()
        {
            Event = "request",
            Site = "site_1",
            Batch = 0,
        };
        CanoeEvent[] steps =
        [
            step with
            {
                Request = 1,
                Classes = ["leak"],
            },
            step with
            {
                Request = 2,
                Classes = ["bearing"],
            },
            step with
            {
                Event = "received",
                Request = 2,
                Peer = "site_0",
                Bytes = 536,
                Content = "aa",
            },
            step with
            {
                Event = "verdict",
                Peer = "site_0",
                Content = "aa",
                Classes = ["bearing"],
                Accepted = true,
            },
        ];

        // Events are not retained, so a server that has just started may miss the first ones.
        await Eventually.HoldsAsync(async () =>
        {
            foreach (var one in steps)
            {
                await site.Bulletin.PostAsync(BulletinTopic.OfJob(new("presses"), site.Agent, BulletinKind.Event), one.ToJson(), Token);
            }

            return await tab.ReadAsync("[...document.querySelectorAll('.story span')].map(one => one.textContent).join('|')")
                == "gw-2 asks for bearing|gw-1 sends 536 bytes for bearing; gw-2 has tested it and uses it";
        });

        // A site without a report, as in early releases, gets its arrow from these events.
        await PostSiteAsync(site, 1, null);
        await tab.UntilAsync($"{TextsOf(".site .blank")} === 'No report of its faults'");
        Assert.Equal("gw-1 lends bearing, 536 bytes to gw-2", await tab.ReadAsync(TextsOf(".arrow")));

        // A live site may have removed the fault since.
        await PostJobAsync(controller, null, isLive: true);
        await tab.UntilAsync("document.querySelector('.arrow') === null");
    }

    [Fact]
    public async Task Borrowed_faults_are_arrows_from_retained_states_alone_and_equal_gateways_share_a_box()
    {
        const string Fault = "<b>leak</b>";
        await using var fleet = await StartAsync();
        await PostJobAsync(await fleet.AddAgentAsync("controller"), null);
        await AddSiteAsync(fleet, 0, new("ok", 9), new("bearing", 7), new(Fault, 0) { From = "gw-2", Bytes = 600 });
        await AddSiteAsync(fleet, 1, new("ok", 9), new(Fault, 1), new("rust", 0) { From = "gw-9" });
        foreach (var number in Enumerable.Range(2, 3))
        {
            await AddSiteAsync(fleet, number, new("ok", number), new("bearing", 0) { From = "gw-1", Bytes = 536 });
        }

        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=presses"));

        await tab.UntilAsync(
            $"{TextsOf(".canoe.lanes .arrow")} === 'gw-1 lends bearing, 536 bytes to gw-3, gw-4, gw-5"
                + $"|gw-2 lends {Fault}, 600 bytes to gw-1|gw-9 lends rust to gw-2'"
        );
        Assert.Equal("gw-1|gw-2|3 gateways|gw-9", await tab.ReadAsync(TextsOf(".site h4")));
        Assert.Equal($"bearing its own, 7 rows|{Fault} from gw-2", await tab.ReadAsync(TextsOf(".site:first-child .fault")));
        Assert.Equal("has left the job", await tab.ReadAsync(TextsOf(".site .condition")));

        // Both ends of the first arrow are below the middles of their boxes.
        const string Misses = """
            (() => {
              const boxes = [...document.querySelectorAll('.site')].map(one => one.getBoundingClientRect());
              const arrow = document.querySelector('.arrow').getBoundingClientRect();
              return [arrow.left - boxes[0].x - boxes[0].width / 2, arrow.right - boxes[2].x - boxes[2].width / 2].map(Math.round);
            })()
            """;
        Assert.Equal("0,0", await tab.ReadAsync(Misses));

        await tab.Page.SetViewportAsync(new() { Width = Phone, Height = 800 });
        await tab.UntilAsync($"document.querySelector('.canoe:not(.lanes) .arrow') !== null && {FitsWindow}");
    }

    [Fact]
    public async Task A_finished_job_shows_recall_by_class_and_one_line_of_equal_rounds_and_has_its_model()
    {
        await using var fleet = await StartAsync();
        using var folder = new TemporaryFolder();
        var broker = $"mqtt://127.0.0.1:{fleet.Broker.Port}";
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection([
            new("FlameEdge:Mqtt:Broker", broker),
            new("FlameEdge:Controller:State", folder["controller"]),
        ]);
        builder.Services.AddFlameEdge(builder.Configuration).AddController().AddAgent(agent => agent.State = folder["agent"]);
        using var host = builder.Build();
        await host.StartAsync(Token);

        // An agent learns from five rows of a class, and holds none of them out.
        var rows = Enumerable.Range(0, 45).Select(static row => row < 5 ? $"{row + 900},bearing" : $"{row},ok");
        await File.WriteAllLinesAsync(folder["rows.csv"], ["x,state", .. rows], Token);
        await File.WriteAllTextAsync(
            folder["job.yaml"],
            """
            job: pumps
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: rows, path: rows.csv, label: state, standardize: pooled, holdOut: 20% }]
            model: { kind: softmax }
            training: { learningRate: 0.5, epochs: 2 }
            rounds: { count: 10 }
            """,
            Token
        );
        await using var client = PatientClient.At(broker);
        await client.SubmitAsync(folder["job.yaml"], withData: true, Token);
        Assert.Equal(JobPhase.Completed, (await client.WatchJobAsync("pumps", Token).LastAsync(Token)).State);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=pumps"), Phone);

        await tab.UntilAsync("document.querySelector('.untested')?.textContent.startsWith('bearing was not tested')");
        Assert.Equal(
            "bearing|not tested||0|ok|100.0 %|100.0 %|8",
            await tab.ReadAsync("[...document.querySelectorAll('.result tbody :is(th, td)')].map(one => one.textContent).join('|')")
        );
        var version = Assert.Single(await client.ListVersionsAsync("pumps", Token));
        await tab.UntilAsync($"/^{version.Name}current.+100.0 %Download$/.test(document.querySelector('.versions tbody')?.textContent)");
        await tab.UntilAsync("document.querySelector('[aria-label^=Rounds] tbody')?.innerText.startsWith('Rounds 1 to 10')");
        Assert.Equal("true", await tab.ReadAsync(FitsWindow));

        await tab.Page.EvaluateExpressionAsync("URL.createObjectURL = blob => { window.saved = blob; return 'data:,'; }");
        await tab.PressAsync("Download the model");
        await tab.UntilAsync("window.saved !== undefined");
        var bytes = await tab.Page.EvaluateExpressionAsync<int[]>("saved.arrayBuffer().then(all => [...new Uint8Array(all)])");
        await File.WriteAllBytesAsync(folder["saved.onnx"], Array.ConvertAll(bytes, static one => (byte)one), Token);
        using var model = FlameEdgeModel.Open(folder["saved.onnx"]);
        Assert.Equal(["bearing", "ok"], model.Classes);

        await tab.Page.EvaluateExpressionAsync("window.saved = undefined");
        await tab.PressAsync("Download a C header");
        await tab.UntilAsync("window.saved !== undefined");
        var header = await tab.Page.EvaluateExpressionAsync<string>("saved.text()");
        Assert.Contains("model_class_names[MODEL_CLASSES] = {\n    \"bearing\", \"ok\",", header, StringComparison.Ordinal);
        await host.StopAsync(Token);
    }

    [Fact]
    public async Task A_finished_job_shows_its_doubt_its_features_as_text_and_the_level_of_the_most_frequent_class()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        JobStatus job = new()
        {
            Job = "presses",
            Generation = Generation,
            State = JobPhase.Completed,
            Controller = "controller",
            Epoch = 1,
            Round = 1,
            Rounds = 1,
            Reason = "the model never finds 'worn'",
            Accuracy = 0.9,
            Matrix = ConfusionMatrix.Of([90, 0, 10, 0], ["ok", "worn"]),
            Importance = [new("<b>speed</b>", 0.75), new("a1 spectrum 3/16", 0.25), new("unused", 0)],
        };
        var round = """{"round":1,"rounds":1,"outcome":"completed","accuracy":0.9,"seconds":2,"counted":1,"workers":1}"""u8.ToArray();
        var state = FleetJson.Write(job, FleetJson.Default.JobStatus);
        await controller.Bulletin.PostAsync(BulletinTopic.OfJob(new(job.Job), controller.Agent, BulletinKind.State), state, Token);
        var top = await fleet.AddAgentAsync("top");
        await top.Bulletin.PostAsync(BulletinTopic.OfJob(new(job.Job), top.Agent, BulletinKind.Round), round, Token);

        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=presses"), Phone);

        await tab.UntilAsync("document.querySelector('#job-view .side')?.textContent.includes('Most frequent class')");
        Assert.Equal(job.Reason, await tab.ReadAsync("document.querySelector('#job-view > .why').textContent"));
        Assert.Equal(
            "<b>speed</b>|75.0 %|a1 spectrum 3/16|25.0 %",
            await tab.ReadAsync("[...document.querySelectorAll('.importance tbody :is(th, td)')].map(one => one.textContent).join('|')")
        );
        Assert.Equal("true", await tab.ReadAsync(FitsWindow));
    }

    private static string TextsOf(string selector) => $"[...document.querySelectorAll('{selector}')].map(one => one.textContent).join('|')";

    private static async Task<MqttSession> AddGatewayAsync(WatchedFleet fleet, string name)
    {
        var agent = await fleet.AddAgentAsync(name);
        AgentBirth birth = new()
        {
            Agent = name,
            Incarnation = 1,
            Version = "test",
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 1,
                MemoryBytes = 1,
                FreeStorageBytes = 1,
            },
            Limits = new(),
            Unlabelled = ["presses"],
            Uses = ["presses"],
        };
        var json = FleetJson.Write(birth, FleetJson.Default.AgentBirth);
        await agent.Bulletin.PostAsync(BulletinTopic.OfFleet(agent.Agent, BulletinKind.Birth), json, Token);
        var model = """{"model":"presses","datasetClasses":["ok"]}"""u8.ToArray();
        await agent.Live.PostAsync(new(agent.Agent, "presses", string.Empty, LiveKind.Model), model, Token);
        await PostAsync(agent, $"press-{name}", new() { Device = $"press-{name}", Since = OpenPage.Noon });
        return agent;
    }

    private static async Task<MqttSession> AddSiteAsync(WatchedFleet fleet, int number, params SiteClass[] known)
    {
        var agent = await fleet.AddAgentAsync($"gw-{number + 1}");
        await PostSiteAsync(agent, number, known);
        return agent;
    }

    private static async Task PostSiteAsync(MqttSession agent, int number, SiteClass[]? known)
    {
        WorkReport work = new()
        {
            Job = "presses",
            Generation = Generation,
            Worker = $"site_{number}",
            Attempt = 1,
            Phase = WorkPhase.Running,
            Known = known,
        };
        AgentState state = new()
        {
            Agent = agent.Agent.Value,
            Incarnation = 1,
            State = AgentCondition.Busy,
            Work = [work],
        };
        var json = FleetJson.Write(state, FleetJson.Default.AgentState);
        await agent.Bulletin.PostAsync(BulletinTopic.OfFleet(agent.Agent, BulletinKind.State), json, Token);
    }

    private static Task PostJobAsync(MqttSession controller, string? request, bool? isLive = null)
    {
        JobStatus job = new()
        {
            Job = "presses",
            Generation = Generation,
            State = JobPhase.Running,
            Controller = "controller",
            Epoch = 1,
            Request = request,
            IsLive = isLive,
        };
        var topic = BulletinTopic.OfJob(new(job.Job), controller.Agent, BulletinKind.State);
        return controller.Bulletin.PostAsync(topic, FleetJson.Write(job, FleetJson.Default.JobStatus), Token);
    }

    // Takes the first job that is submitted, and returns its text.
    private static async Task<string> AcceptAsync(MqttSession controller)
    {
        await foreach (var notice in controller.Bulletin.WatchAsync(BulletinTopic.AnyOfJob(new("presses"), BulletinKind.Desired), Token))
        {
            if (FleetJson.Read(notice.Json.Span, FleetJson.Default.DesiredJob) is { Text: { } text } wish)
            {
                await PostJobAsync(controller, wish.Request);
                return text.GetRawText();
            }
        }

        throw new InvalidOperationException("no job was submitted");
    }
}
