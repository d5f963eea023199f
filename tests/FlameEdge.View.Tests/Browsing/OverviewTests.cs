using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The first screen in a real browser at a real broker.</summary>
[Trait("group", "all")]
public class OverviewTests(Chromium chromium)
{
    private const string Hostile = "<img src=x>";
    private const string Reason = "Vibration mean is 4.4 mm/s, usually 2 to 2.3 mm/s";
    private const string History = """
        "values":["vib mean"],"usual":[[2,2.3]],"rows":[["2026-03-01T11:59:00Z",2.1],["2026-03-01T12:00:00Z",4.4]]
        """;

    private static readonly LiveState s_broken = new()
    {
        Device = "Mill 3",
        Place = "Hall 1",
        Alarm = true,
        Class = "bearing",
        From = "gw-1",
        Text = "bearing for 30 s",
        Causes = [new("class", "bearing") { Since = OpenPage.Noon, Classes = ["bearing"] }],
        Since = OpenPage.Noon,
        Heard = OpenPage.Noon,
        Incident = new("i1", OpenPage.Noon, "bearing", "new"),
        Shown = new Dictionary<string, LiveField>(StringComparer.Ordinal)
        {
            ["vib"] = new("Vibration", "mm/s") { Values = ["vib mean", "vib std"] },
        },
    };

    [Fact]
    public async Task A_link_opens_its_card_on_a_phone_and_a_keyboard_alone_names_the_fault()
    {
        await using var fleet = await StartAsync();
        await using var agent = new RememberingAgent(await fleet.AddAgentAsync("line-1"), History);
        await BreakAsync(agent.Session, "mill-1", s_broken with { Device = "Mill 1" });
        await BreakAsync(agent.Session, "mill-3", s_broken);
        var posted = await NextMessage.ListenAsync(agent.Session, "mill-3", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("incident=line-1/presses/mill-3"), width: 390, height: 844);
        await tab.UntilAsync(
            $"{TextsOf(".card > header h3")} === 'Mill 3 Hall 1|Mill 1 Hall 1' && !!document.querySelector('.card .plot path')"
        );
        await tab.UntilTextAsync(".card .sentence", $"{Reason}.");

        Assert.Equal("Bearing, known from gw-1", await tab.TextAsync(".card .headline"));
        Assert.Equal("I'm on it|Name the fault|False alarm", await tab.ReadAsync(TextsOf(".card:first-child .three button")));
        Assert.Equal(
            "true",
            await tab.ReadAsync("scrollY === 0 && document.querySelector('.three').getBoundingClientRect().bottom <= innerHeight")
        );

        for (var presses = 0; presses < 20 && await tab.ReadAsync("document.activeElement.textContent") != "Name the fault"; presses++)
        {
            await tab.Page.Keyboard.PressAsync("Tab");
        }

        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Keyboard.PressAsync("Tab");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));

        Assert.Equal("""{"id":"a7","class":"bearing","before":"ok"}""", await posted);
        await tab.UntilAsync("document.activeElement.textContent === 'Name the fault'");
    }

    [Fact]
    public async Task A_card_follows_its_incident_and_a_lost_agent_gives_no_all_clear()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var state = s_broken with { Device = Hostile, Place = Hostile, Note = new(Hostile, OpenPage.Noon) };
        await BreakAsync(agent, "mill-3", state);
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.UntilTextAsync("#overview-view h2", "1 open incident");

        await PostAsync(agent, "mill-3", state with { Acknowledged = OpenPage.Noon, AcknowledgedBy = Hostile });
        await tab.UntilTextAsync(".three button", "Repaired");
        await tab.PressAsync("More");
        await tab.UntilAsync("document.querySelector('.card .details .commands') !== null");
        Assert.Equal("0", await tab.ReadAsync("document.images.length"));
        Assert.StartsWith($"Taken by {Hostile} at ", await tab.TextAsync(".card .handling"), StringComparison.Ordinal);
        Assert.EndsWith($"“{Hostile}”", await tab.TextAsync(".card .handling"), StringComparison.Ordinal);

        await agent.Live.ClearAsync(new(agent.Agent, "presses", "mill-3", LiveKind.Alarm), TestContext.Current.CancellationToken);
        await PostAsync(agent, "mill-3", state with { Alarm = false, Incident = new("i1", OpenPage.Noon, "bearing", "resting") });
        await tab.UntilTextAsync(".card .state", "Resting");
        await PostAsync(agent, "mill-3", state with { Alarm = false, Incident = new("i1", OpenPage.Noon, "bearing", "closed") });
        await tab.UntilTextAsync("#overview-view h2", "No open incident");
        await agent.DisposeAsync();

        await tab.UntilTextAsync("#overview-view h2", "No incident is known");
    }

    [Fact]
    public async Task A_card_that_keeps_the_focus_holds_the_list_only_while_a_person_works()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await BreakAsync(agent, "mill-3", s_broken);
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.UntilTextAsync("#overview-view h2", "1 open incident");
        await tab.ReadAsync("(performance.now = () => 1e6, document.querySelector('.three button').focus(), true)");
        await tab.Page.Keyboard.PressAsync("Shift");

        await agent.Live.ClearAsync(new(agent.Agent, "presses", "mill-3", LiveKind.Alarm), TestContext.Current.CancellationToken);
        await PostAsync(agent, "mill-3", s_broken with { Alarm = false, Incident = new("i1", OpenPage.Noon, "bearing", "closed") });
        await tab.UntilTextAsync("#overview-view h2", "No open incident");
        Assert.Equal("Mill 3 Hall 1", await tab.ReadAsync(TextsOf(".card > header h3")));

        await tab.ReadAsync("(performance.now = () => 1e6 + 61000, true)");
        await BreakAsync(agent, "mill-1", s_broken with { Device = "Mill 1" });

        await tab.UntilAsync($"{TextsOf(".card > header h3")} === 'Mill 1 Hall 1'");
    }

    [Theory]
    [InlineData("limit")]
    [InlineData("state")]
    public async Task An_alarm_that_no_answer_ends_offers_a_pause_also_with_an_unusual_behaviour_beside_it(string kind)
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await RaiseAsync(agent, "mill-3", new("Mill 3: too hot", "major", OpenPage.Noon, kind, []) { Id = "a7", Classes = ["ok", "worn"] });
        await PostAsync(agent, "mill-3", s_broken);
        await using var tab = await chromium.OpenAsync(fleet.Address);

        await tab.UntilAsync($"{TextsOf(".three button")}.includes('Name the fault')");

        Assert.Equal("I'm on it|Name the fault|Pause 8 hours", await tab.ReadAsync(TextsOf(".three button")));
    }

    [Fact]
    public async Task Machines_stand_at_their_places_and_Find_knows_places()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var values = new Dictionary<string, double>(StringComparer.Ordinal) { ["vib std"] = 0.1, ["vib mean"] = 2.1 };
        foreach (var number in Enumerable.Range(1, 100))
        {
            var place = number == 100 ? null : $"hall-{1 + (number % 2)}";
            var state = new LiveState
            {
                Device = $"Mill {number}",
                Place = place,
                Shown = s_broken.Shown,
                Values = values,
                Since = OpenPage.Noon,
            };
            await PostAsync(agent, $"mill-{number}", state);
        }

        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.UntilTextAsync("#overview-view .counts", "100 machines");
        await tab.UntilAsync($"(scrollTo(0, document.body.scrollHeight), {TextsOf(".places h2")} === 'hall-1|hall-2|Without a place')");
        Assert.Equal("Vibration2.1 mm/s", await tab.ReadAsync("document.querySelector('.tile dl').textContent"));

        await tab.Page.TypeAsync("#overview-view .find input", "Hall 2");

        await tab.UntilTextAsync("#overview-view .counts", "50 of 100 machines");
        Assert.Equal("hall-2", await tab.ReadAsync(TextsOf(".places h2")));
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task A_long_value_does_not_break_its_name_in_the_table(int width)
    {
        await using var fleet = await StartAsync();
        var values = new Dictionary<string, double>(StringComparer.Ordinal) { ["vib mean"] = 3.937 };
        await BreakAsync(await fleet.AddAgentAsync("line-1"), "mill-3", s_broken with { Values = values });
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("devices=all"), width: width);

        await tab.UntilTextAsync(".head .value", "Vibration 3.937 mm/s");

        Assert.Equal("true", await tab.ReadAsync("document.querySelector('.value-name').offsetHeight < 20"));
    }

    private static string TextsOf(string selector) => $"[...document.querySelectorAll('{selector}')].map(one => one.textContent).join('|')";

    private static async Task BreakAsync(MqttSession agent, string id, LiveState state)
    {
        var alarm = new LiveAlarm(
            $"{state.Device}: bearing for 30 s",
            "major",
            OpenPage.Noon,
            "class",
            [new("vib mean", 4.4, [2, 2.3]) { Text = Reason }]
        )
        {
            Id = "a7",
            Classes = ["ok", "bearing"],
        };
        await RaiseAsync(agent, id, alarm);
        await PostAsync(agent, id, state);
    }
}
