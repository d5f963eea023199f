using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The list of devices in a real browser at a real broker.</summary>
[Trait("group", "all")]
public class DevicesTests(Chromium chromium)
{
    private const string Rows = "document.querySelectorAll('#devices .device').length";

    [Fact]
    public async Task Texts_of_devices_stay_text()
    {
        const string Hostile = "<img src=x onerror=\"document.title='taken'\"><script>document.title='taken'</script>";
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(
            agent,
            "press-1",
            new()
            {
                Device = Hostile,
                Class = Hostile,
                Text = Hostile,
                Since = OpenPage.Noon,
            }
        );
        await AskAsync(agent, "press-1", new("w81", OpenPage.Noon, Hostile, 0.5, [Hostile, "healthy"], []));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("open=line-1/presses/press-1"));

        await tab.UntilAsync("document.querySelectorAll('.question button[data-answer]').length === 2");

        Assert.Equal(
            "0 0 FlameEdge",
            await tab.ReadAsync("`${document.images.length} ${document.body.querySelectorAll('script').length} ${document.title}`")
        );
        Assert.Equal(
            [Hostile, "healthy"],
            (await tab.ReadAsync("[...document.querySelectorAll('.question strong')].map(one => one.textContent).join('|')")).Split('|')
        );
        Assert.StartsWith(
            Hostile,
            await tab.ReadAsync("document.querySelector('.device-name, .head .name').textContent"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_buttons_under_an_alarm_answer_that_alarm_and_the_page_confirms_the_rows()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var state = new LiveState
        {
            Device = "press-1",
            Alarm = true,
            Since = OpenPage.Noon,
        };
        var alarm = new LiveAlarm("press-1: bearing for 30 s", "major", OpenPage.Noon, "class", [])
        {
            Id = "a7",
            Classes = ["ok", "bearing"],
        };
        await PostAsync(agent, "press-1", state);
        await AskAsync(agent, "press-1", new("w81", OpenPage.Noon, "ok", 0.5, ["ok", "bearing"], []));
        var json = System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(alarm, LiveJson.Default.LiveAlarm);
        await agent.Live.PostAsync(new(agent.Agent, "presses", "press-1", LiveKind.Alarm), json, TestContext.Current.CancellationToken);
        var posted = await NextMessage.ListenAsync(agent, "press-1", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("open=line-1/presses/press-1"));
        await tab.UntilAsync(
            "document.querySelectorAll('.alarm button[data-answer]').length === 3" + " && !document.querySelector('.question button')"
        );

        // A button that has just moved does nothing.
        await tab.UntilAsync(
            "document.querySelector('.details .report').textContent.startsWith('Sen')"
                + " || document.querySelectorAll('.alarm button[data-answer]')[1].click()"
        );
        Assert.Equal("""{"id":"a7","class":"bearing","before":"ok"}""", await posted);

        await PostAsync(agent, "press-1", state with { Answer = new("bearing", 58, OpenPage.Noon) });
        await tab.UntilAsync("document.querySelector('.details .report').textContent === 'Kept: 58 rows of bearing.'");
    }

    [Fact]
    public async Task Another_site_presses_no_button()
    {
        await using var fleet = await StartAsync();
        await using var site = await ForeignSite.StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "press-1", new() { Device = "Press 1", Since = OpenPage.Noon });
        await using var tab = await chromium.OpenAsync(fleet.Table);
        await tab.UntilAsync($"{Rows} === 1");
        var posted = await NextMessage.ListenAsync(agent, "press-1", LiveKind.Command);
        var target = new Uri(fleet.Address, "/api/command").AbsoluteUri;

        // The same browser, so it has the page's cookie: everything that a foreign page can send of its own accord.
        await tab.GoToAsync(site.Address);
        await tab.ReadAsync(
            $$"""
            (async () => {
              const body = JSON.stringify({ id: "line-1/presses/press-1", command: "forget" });
              const tries = [{ mode: "no-cors", headers: { "Content-Type": "text/plain" } },
                { headers: { "Content-Type": "application/json", "X-FlameEdge": "1" } }];
              for (const one of tries) {
                await fetch("{{target}}", { method: "POST", credentials: "include", body, ...one }).catch(() => null);
              }
              navigator.sendBeacon("{{target}}", body);
            })()
            """
        );
        await tab.Page.EvaluateExpressionAsync(
            $$"""
            document.body.innerHTML = `<form method="post" enctype="text/plain" action="{{target}}">`
              + `<input name='{"id":"line-1/presses/press-1","command":"forget","x":"' value='"}'></form>`;
            document.forms[0].submit();
            """
        );
        await tab.UntilAsync("location.pathname === '/api/command'");

        await tab.GoToAsync(fleet.AddressOf("open=line-1/presses/press-1"));
        await tab.PressAsync("Test alarm");

        Assert.Equal("test", await posted); // The first one that came: the others have sent nothing.
    }

    [Fact]
    public async Task A_keyboard_alone_finds_a_device_and_answers_its_question()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        foreach (var number in Enumerable.Range(1, 30))
        {
            await PostAsync(agent, $"press-{number}", new() { Device = $"Press {number}", Since = OpenPage.Noon });
        }

        await AskAsync(agent, "press-7", new("w81", OpenPage.Noon, "bearing", 0.5, ["healthy", "bearing"], []));
        var posted = await NextMessage.ListenAsync(agent, "press-7", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(fleet.Table);
        await tab.UntilAsync("document.querySelector('#devices .device')?.dataset.state === 'question'");

        await TabToAsync("document.activeElement.classList.contains('head')");
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.UntilAsync("document.querySelectorAll('.question button[data-answer]').length === 2");
        await TabToAsync("document.activeElement.textContent === 'bearing'");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));

        Assert.Equal("""{"id":"w81","class":"bearing","before":"healthy"}""", await posted);

        async Task TabToAsync(string condition)
        {
            for (var presses = 0; presses < 40 && await tab.ReadAsync(condition) != "true"; presses++)
            {
                await tab.Page.Keyboard.PressAsync("Tab");
            }

            Assert.Equal("true", await tab.ReadAsync(condition));
        }
    }

    [Theory]
    [InlineData(360)]
    [InlineData(2560)]
    public async Task A_window_of_any_width_shows_all_without_moving_sideways(int width)
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(
            agent,
            "press-1",
            new()
            {
                Device = new string('W', 200),
                Class = "healthy",
                Text = new string('M', 300),
                Since = OpenPage.Noon,
            }
        );
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("open=line-1/presses/press-1"), width);

        await tab.UntilAsync("document.querySelector('.details') !== null");

        Assert.Equal("true", await tab.ReadAsync("document.documentElement.scrollWidth <= innerWidth"));
    }

    [Fact]
    public async Task A_stopped_agent_and_a_lost_broker_are_shown()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "press-1", new() { Device = "Press 1", Since = OpenPage.Noon });
        await using var tab = await chromium.OpenAsync(fleet.Table);
        await tab.UntilAsync("document.querySelector('#devices .device')?.dataset.state === 'ok'");

        await agent.DisposeAsync();
        await tab.UntilAsync("document.querySelector('#devices .device').dataset.state === 'unknown'");
        await fleet.Broker.KillAsync();
        await tab.UntilAsync("!document.getElementById('trouble').hidden");

        Assert.Contains("The broker mqtt://127.0.0.1:", await tab.TextAsync("#trouble"), StringComparison.Ordinal);
    }
}
