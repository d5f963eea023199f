using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.View.Serving;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>Jobs in a real browser at a real broker, with a simulated controller.</summary>
[Trait("group", "all")]
public class JobsTests(Chromium chromium)
{
    [Fact]
    public async Task Jobs_that_need_attention_come_first_and_open_with_the_keyboard()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await PostAsync(controller, Job("a-done", JobPhase.Completed));
        await PostAsync(controller, Job("b-running", JobPhase.Running));
        await PostAsync(controller, Job("c-failed", JobPhase.Failed) with { Reason = "no quorum in 3 rounds" });
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.PressAsync("Jobs");

        await tab.UntilAsync(
            "[...document.querySelectorAll('.jobs .name')].map(one => one.textContent).join() === 'c-failed,b-running,a-done'"
        );
        await tab.Page.FocusAsync(".jobs a");
        await tab.Page.Keyboard.PressAsync("Enter");

        await tab.UntilAsync("document.querySelector('#job-view h2')?.textContent === 'c-failed'");
        await tab.UntilAsync("document.querySelector('#job-view > .why').textContent === 'no quorum in 3 rounds'");
        Assert.Equal("#job=c-failed", await tab.ReadAsync("location.hash"));
    }

    [Fact]
    public async Task Deleting_is_asked_once_more_and_a_refusal_is_shown()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await PostAsync(controller, Job("mine", JobPhase.Running));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"));

        await tab.UntilAsync("document.querySelector('#job-view .commands button') !== null");
        await tab.Page.FocusAsync("#job-view .commands button:last-child");
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.UntilAsync("document.activeElement.textContent === 'No, leave it'");
        await tab.Page.Keyboard.PressAsync("Escape");
        await tab.UntilAsync("!document.querySelector('dialog') && document.activeElement.textContent.startsWith('Delete')");

        var asked = AnswerAsync(controller, Job("mine", JobPhase.Running), "it belongs to another operator");
        await tab.PressAsync("Delete");

        Assert.Equal("Delete the job mine?", await tab.ConfirmAsync());
        Assert.Equal("deleted", (await asked).State);
        await tab.UntilAsync("document.querySelector('.commands .report').textContent.includes('it belongs to another operator')");
    }

    [Fact]
    public async Task Taking_back_asks_first_and_names_its_version_and_a_double_click_answers_nothing()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        var job = Job("mine", JobPhase.Completed) with
        {
            VersionCount = 3,
            Versions =
            [
                new() { Name = "mine@cccccccc", State = VersionState.Withdrawn },
                new() { Name = "mine@bbbbbbbb", State = VersionState.Current },
                new() { Name = "mine@aaaaaaaa", State = VersionState.Accepted },
            ],
        };
        await PostAsync(controller, job);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"));
        var asked = AnswerAsync(controller, job, refusal: null);

        await tab.PressAsync("Take back the model");
        await tab.UntilAsync("document.querySelector('dialog[open]') !== null");
        const string Yes = "document.querySelector('dialog .sure')";
        await tab.ReadAsync("performance.now = () => 1e12"); // Only the number of the click can protect from here on.
        var isOpen = await tab.ReadAsync($"({Yes}.dispatchEvent(new MouseEvent('click', {{ detail: 2 }})), {Yes}.closest('dialog').open)");

        Assert.Equal("true", isOpen);
        Assert.Equal("Take back mine@bbbbbbbb?", await tab.ConfirmAsync());
        Assert.Equal(("withdrawn", "bbbbbbbb"), ((await asked).State, (await asked).Version));
        await tab.UntilTextAsync("#job-view .commands .report", "The controller has accepted it: take back the model.");
    }

    [Fact]
    public async Task A_job_offers_the_commands_that_its_controller_accepts()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"));
        (JobPhase, string)[] cases =
        [
            (JobPhase.Running, "Pause,Stop,Delete"),
            (JobPhase.Failed, "Resume,Stop,Delete"),
            (JobPhase.Refused, "Stop,Delete"),
            (JobPhase.Paused, "Resume,Stop,Delete"),
            (JobPhase.Unknown, "Delete"),
        ];

        foreach (var (phase, offered) in cases)
        {
            await PostAsync(controller, Job("mine", phase));
            await tab.UntilAsync(
                $"[...document.querySelectorAll('#job-view .commands strong')].map(one => one.textContent).join() === '{offered}'"
            );
        }
    }

    [Fact]
    public async Task A_job_that_was_deleted_while_its_tab_was_hidden_says_so()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await PostAsync(controller, Job("mine", JobPhase.Running));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"));
        await using var other = await chromium.OpenAsync(fleet.AddressOf("job=mine"));
        await tab.UntilTextAsync(".job-title .state", "Running");
        await other.UntilTextAsync(".job-title .state", "Running");

        await tab.ReadAsync("dispatchEvent(new Event('pagehide'))");
        await controller.Bulletin.ClearAsync(BulletinTopic.OfJob(new("mine"), controller.Agent, BulletinKind.State), Token);
        await other.UntilTextAsync(".job-title .state", "Deleted");
        await tab.ReadAsync("dispatchEvent(new Event('pageshow'))");

        await tab.UntilTextAsync(".job-title .state", "Deleted");
    }

    [Fact]
    public async Task A_download_names_its_version_or_says_that_the_model_is_unfinished_and_done_sites_show_their_scores()
    {
        const string Note = ".downloads .note";
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        var job = Job("mine", JobPhase.Running) with { Round = 2, Sites = [new("site_0", "gw-1", "model.onnx, accuracy 0.91")] };
        await PostAsync(controller, job);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"), 360);
        await tab.UntilTextAsync(Note, "The job has no version yet. The downloads are the unfinished model of its last checkpoint.");
        await tab.UntilTextAsync(".sites-done tbody", "gw-1site_0model.onnx, accuracy 0.91");

        JobVersion[] versions =
        [
            new() { Name = "mine@bbbbbbbb", State = VersionState.Withdrawn },
            new() { Name = "mine@aaaaaaaa", State = VersionState.Current },
        ];
        await PostAsync(controller, job with { Versions = versions, VersionCount = 2 });
        await tab.UntilTextAsync(Note, "The downloads are the version mine@aaaaaaaa.");
        await tab.ReadAsync("window.fetch = async path => { window.asked = path; return new Response('', { status: 500 }); }");

        await tab.PressUntilTakenAsync(() => tab.PressAsync("Download the model"));
        await tab.UntilAsync("asked.includes('name=mine%40aaaaaaaa&')");
        await tab.PressAsync("Download");
        await tab.UntilAsync("asked.includes('name=mine%40bbbbbbbb&')");
    }

    [Theory]
    [InlineData(360)]
    [InlineData(2560)]
    public async Task Texts_of_any_length_and_content_stay_text_within_the_window(int width)
    {
        var hostile = $"<img src=x onerror=\"document.title='taken'\">{new string('W', 300)}";
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        await PostAsync(
            controller,
            Job("mine", JobPhase.Waiting) with
            {
                Reason = hostile,
                Model = hostile,
                Workers = new Dictionary<string, int> { [hostile[..60]] = 3 },
            }
        );
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"), width);

        await tab.UntilAsync("document.querySelector('#job-view > .why')?.textContent.length > 300");
        Assert.Equal("0 true", await tab.ReadAsync("`${document.images.length} ${document.documentElement.scrollWidth <= innerWidth}`"));
        await tab.PressAsync("All jobs");
        await tab.UntilAsync("document.querySelector('.jobs .why')?.textContent.length > 300");
        Assert.Equal(
            "0 true FlameEdge",
            await tab.ReadAsync("`${document.images.length} ${document.documentElement.scrollWidth <= innerWidth} ${document.title}`")
        );
    }

    [Fact]
    public async Task The_numbers_of_an_own_loop_are_shown_by_their_names_and_not_as_an_accuracy()
    {
        await using var fleet = await StartAsync();
        var controller = await fleet.AddAgentAsync("controller");
        Dictionary<string, double> metrics = new() { ["<b>dice</b>"] = 0.75 };
        await PostAsync(controller, Job("mine", JobPhase.Running) with { Round = 1, Metrics = metrics, EvaluationRows = 40 });
        var top = await fleet.AddAgentAsync("top");
        await top.Bulletin.PostAsync(
            BulletinTopic.OfJob(new("mine"), top.Agent, BulletinKind.Round),
            """{"round":1,"rounds":9,"outcome":"completed","metrics":{"<b>dice</b>":0.75},"counted":1,"workers":1}"""u8.ToArray(),
            Token
        );

        await using var tab = await chromium.OpenAsync(fleet.AddressOf("job=mine"));

        await tab.UntilAsync("[...document.querySelectorAll('#job-view thead th')].some(one => one.textContent === '<b>dice</b>')");
        await tab.UntilAsync("document.querySelector('#job-view').textContent.includes('<b>dice</b> 0.7500 on 40 rows')");
        var names = await tab.ReadAsync("[...document.querySelectorAll('#job-view :is(dt, th)')].map(one => one.textContent).join()");
        Assert.DoesNotContain("Accuracy", names, StringComparison.Ordinal);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static JobStatus Job(string name, JobPhase phase) =>
        new()
        {
            Job = name,
            Generation = "0123456789ab",
            State = phase,
            Rounds = 9,
            Controller = "controller",
            Epoch = 1,
        };

    private static Task PostAsync(MqttSession controller, JobStatus job) =>
        controller.Bulletin.PostAsync(
            BulletinTopic.OfJob(new(job.Job), controller.Agent, BulletinKind.State),
            FleetJson.Write(job, FleetJson.Default.JobStatus),
            Token
        );

    // Answers the first request of an operator, and returns what it wanted.
    private static async Task<DesiredJob> AnswerAsync(MqttSession controller, JobStatus job, string? refusal)
    {
        await foreach (var notice in controller.Bulletin.WatchAsync(BulletinTopic.AnyOfJob(new(job.Job), BulletinKind.Desired), Token))
        {
            if (FleetJson.Read(notice.Json.Span, FleetJson.Default.DesiredJob) is { Request: { } request, State: not "read" } wish)
            {
                await PostAsync(controller, job with { Request = request, Refusal = refusal });
                return wish;
            }
        }

        throw new InvalidOperationException("nobody has asked");
    }
}
