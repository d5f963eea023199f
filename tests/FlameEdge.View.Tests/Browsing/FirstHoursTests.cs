using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>A new device in a real browser: it learns, it asks about a change, and people name its first fault.</summary>
[Trait("group", "all")]
public sealed class FirstHoursTests(Chromium chromium)
{
    private const string Opened = "open=line-1/presses/press-1";
    private const string Answers = "[...document.querySelectorAll('.alarm [data-answer]')].map(one => one.dataset.answer).join()";
    private static readonly LiveState s_press = new()
    {
        Device = "press-1",
        Heard = OpenPage.Noon,
        Since = OpenPage.Noon,
    };

    [Fact]
    public async Task A_new_device_learns_and_its_last_message_is_the_sensors()
    {
        await using var fleet = await StartAsync();
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));
        await tab.Page.EmulateTimezoneAsync("UTC");
        await tab.Page.ReloadAsync(waitUntil: [PuppeteerSharp.WaitUntilNavigation.DOMContentLoaded]);
        var agent = await fleet.AddAgentAsync("line-1");
        var now = TimeProvider.System.GetUtcNow();

        await PostAsync(agent, "press-1", s_press with { LearningUntil = now.AddHours(23.9), Time = now });

        await tab.UntilTextAsync(".device[data-state=learning] .why", "learns what is usual, 23 h left");
        await tab.UntilAsync("document.querySelector('.pairs')?.textContent.includes('Last message2026-03-01 12:00')");
        await PostAsync(agent, "press-1", s_press with { LearningUntil = OpenPage.Noon });
        await tab.UntilTextAsync(".device[data-state=learning] .why", "learns what is usual");
        await PostAsync(agent, "press-1", s_press);
        await tab.UntilTextAsync(".device .state", "OK");
    }

    [Fact]
    public async Task States_limits_and_unchecked_fields_are_shown_as_text()
    {
        await using var fleet = await StartAsync();
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));
        var states = new Dictionary<string, string>(StringComparer.Ordinal) { ["mode"] = "<b>run</b>" };

        await PostAsync(
            await fleet.AddAgentAsync("line-1"),
            "press-1",
            s_press with
            {
                States = states,
                Limits = ["oil above 80"],
                Unchecked = ["oil"],
            }
        );

        await tab.UntilTextAsync(".device[data-state=partial] .why", "not checked: no value of oil");
        await tab.UntilTextAsync(".device .value .number", "<b>run</b>");
        await tab.UntilTextAsync("dl.values dd", "<b>run</b>");
        await tab.UntilAsync("document.querySelector('.pairs')?.textContent.includes('Limitsoil above 80')");
    }

    [Fact]
    public async Task A_change_gets_a_new_class_and_the_time_before_it_is_ok()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var question = new LiveQuestion("c7", OpenPage.Noon, "unusual", 0, ["ok"], []) { Text = "heat went from 18 to 40 at 12:00" };
        await PostAsync(agent, "press-1", s_press);
        await AskAsync(agent, "press-1", question);
        var posted = await NextMessage.ListenAsync(agent, "press-1", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));
        await tab.UntilTextAsync(".question h3", "heat went from 18 to 40 at 12:00. What is it?");
        await tab.UntilTextAsync(".question .before", "Before that it was ok");

        // New buttons leave the typed text alone.
        await tab.Page.TypeAsync(".question .another input", " bear");
        await AskAsync(agent, "press-1", question with { Classes = ["ok", "leak"] });
        await tab.UntilAsync("document.querySelector('.question [data-answer=leak]') !== null");
        await tab.Page.Keyboard.TypeAsync("ing");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));

        Assert.Equal("""{"id":"c7","class":"bearing","add":true,"before":"ok"}""", await posted);
        await PostAsync(
            agent,
            "press-1",
            s_press with
            {
                Answer = new("bearing", 58, OpenPage.Noon) { Before = "ok", BeforeRows = 57 },
            }
        );
        await tab.UntilTextAsync(".details > .report", "Kept: 58 rows of bearing, 57 of ok.");
    }

    [Theory]
    [InlineData("ok", "coolant", true, """{"id":"a7","class":"coolant","add":true,"before":"ok"}""")]
    [InlineData("ok", "coolant", false, """{"id":"a7","class":"coolant","add":true}""")]
    [InlineData("ok", "worn", true, """{"id":"a7","class":"worn","before":"ok"}""")]
    [InlineData("ok", "ok", true, """{"id":"a7","class":"ok"}""")]
    [InlineData("ok", "usual", true, """{"id":"a7","class":"usual"}""")]
    [InlineData("leak", "worn", true, """{"id":"a7","class":"worn"}""")]
    public async Task An_alarm_offers_the_classes_of_its_dataset_on_other_agents(string first, string word, bool keepsBox, string sent)
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var other = await fleet.AddAgentAsync("line-2");
        await NameClassesAsync("pumps", "dry");
        await NameClassesAsync("presses", first, "Worn", "coolant");
        await PostAsync(agent, "press-1", s_press with { Alarm = true });
        await RaiseAsync(agent, "press-1", new("worn", "major", OpenPage.Noon, "class", []) { Id = "a7", Classes = [first, "worn"] });
        var posted = await NextMessage.ListenAsync(agent, "press-1", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));
        await tab.UntilAsync($"{Answers} === '{first},worn,coolant,usual'");

        if (!keepsBox)
        {
            await tab.Page.ClickAsync(".alarm .before input");
        }

        await tab.PressUntilTakenAsync(() => tab.Page.ClickAsync($".alarm [data-answer={word}]"));

        Assert.Equal(sent, await posted);

        Task NameClassesAsync(string dataset, params string[] classes) =>
            other.Live.PostAsync(
                new(other.Agent, dataset, string.Empty, LiveKind.Model),
                JsonSerializer.SerializeToUtf8Bytes(new() { Model = dataset, DatasetClasses = classes }, LiveJson.Default.LiveModel),
                TestContext.Current.CancellationToken
            );
    }

    [Fact]
    public async Task A_marked_time_gets_a_new_class()
    {
        await using var fleet = await StartAsync();
        await using var agent = new RememberingAgent(
            await fleet.AddAgentAsync("line-1"),
            """ "values":["heat"],"usual":[],"rows":[["2026-03-01T12:00:00Z",1]],"classes":["ok"] """
        );
        await PostAsync(agent.Session, "press-1", s_press);
        var posted = await NextMessage.ListenAsync(agent.Session, "press-1", LiveKind.Answer);
        await using var tab = await chromium.OpenAsync(
            fleet.AddressOf("device=line-1/presses/press-1&from=2026-03-01T11:58:00Z&to=2026-03-01T12:00:00Z")
        );
        await tab.UntilAsync("document.querySelector('.period .another') !== null");

        await tab.Page.TypeAsync(".period .another input", "leak");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));

        Assert.Equal(
            """{"from":"2026-03-01T11:58:00Z","to":"2026-03-01T12:00:00Z","class":"leak","add":true,"before":"ok"}""",
            await posted
        );
    }
}
