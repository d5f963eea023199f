using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>Cards make their words from keys, reach only what they show, and lose no typed text.</summary>
[Trait("group", "all")]
public class CardTests(Chromium chromium)
{
    private const string NoteField = ".card .choices [aria-label=Note]";

    private static readonly LiveAlarm s_hot = new("Mill: oil is 85", "major", OpenPage.Noon, "limit", []);
    private static readonly LiveState s_mill = new()
    {
        Device = "Mill",
        Alarm = true,
        Text = "oil is 85",
        Causes = [new("limit", "oil is 85")],
        Since = OpenPage.Noon,
        Incident = new("i1", OpenPage.Noon, "oil is 85", "new") { Cause = "past its limit" },
    };

    [Fact]
    public async Task A_fault_a_field_and_a_note_are_shown_by_their_keys()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var state = s_mill with
        {
            Incident = s_mill.Incident! with { Headline = "Error: E12 for 5 s", Fault = "Error: E12 for 5 s" },
            Values = new Dictionary<string, double>(StringComparer.Ordinal) { ["temp mean"] = 1, ["temp max mean"] = 2 },
            Shown = new Dictionary<string, LiveField>(StringComparer.Ordinal) { ["temp"] = new("Oil") { Values = ["temp mean"] } },
            Note = new("it rattles", OpenPage.Noon) { By = "Ben" },
        };
        await BreakAsync(agent, "mill", state);
        await using var tab = await chromium.OpenAsync(fleet.Address);

        await tab.UntilTextAsync(".card .headline", "Error: E12 for 5 s");
        await tab.UntilTextAsync(".card .handling", "Ben: “it rattles”");
        await tab.UntilTextAsync(".tile dl", "temp max2Oil1");
        await tab.GoToPartAsync("devices=all");
        await tab.UntilTextAsync(".head .why", "Error: E12 for 5 s · oil is 85 · Ben: “it rattles”");
    }

    [Fact]
    public async Task The_right_answer_to_a_clearing_alarm_is_its_fault()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await RaiseAsync(agent, "mill", s_hot with { Kind = "class", Id = "a7", Classes = ["ok", "worn"] });
        await PostAsync(agent, "mill", s_mill with { Class = "ok", Causes = [new("class", "worn") { Classes = ["worn"] }] });
        await using var tab = await chromium.OpenAsync(fleet.Address);

        await tab.UntilTextAsync(".card [data-answer=worn]", "wornThe alarm is right.");

        await tab.UntilTextAsync(".card [data-answer=ok]", "ok");
    }

    [Fact]
    public async Task Four_silent_machines_of_six_are_one_incident_whose_pause_spares_the_others()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var silent = s_mill with { Silent = true, Covered = true, Causes = [new("silent", "silent")] };
        foreach (var number in Enumerable.Range(1, 6))
        {
            await PostAsync(
                agent,
                $"m{number}",
                (number <= 4 ? silent : new() { Device = "", Since = OpenPage.Noon }) with
                {
                    Device = $"m{number}",
                }
            );
        }

        await RaiseAsync(agent, "all", s_hot with { Kind = "silent" });
        await PostAsync(agent, "all", silent with { Device = "all", Covered = null, Incident = null });
        var posted = await NextMessage.ListenAsync(agent, "all", LiveKind.Command, "journal", "history");
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.UntilTextAsync("#overview-view .counts", "6 machines · 4 silent");
        await tab.UntilTextAsync("#overview-view h2", "1 open incident");
        await tab.UntilTextAsync(".places header p", "6 machines, 1 incident");

        await tab.PressUntilTakenAsync(() => tab.PressAsync("Pause 8 hours"));

        Assert.Equal("pause 8h covered", await posted);
        await tab.UntilAsync(
            @"/^Sent: pause 8h for 4 machines: (m[1-4](, |\.$)){4}/.test(document.querySelector('.card .report').textContent)"
        );
        await tab.PressAsync("More");
        await tab.PressUntilTakenAsync(() => tab.PressAsync("Pause"));
        Assert.Equal("Pause all devices of presses?", await tab.ConfirmAsync());
    }

    [Fact]
    public async Task A_note_outlasts_its_alarm_and_its_view_and_Enter_only_adds_it()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await BreakAsync(agent, "mill", s_mill);
        await using var tab = await chromium.OpenAsync(fleet.Address);
        await tab.PressAsync("Add a note");
        await tab.Page.TypeAsync(NoteField, "new seal");
        await tab.ReadAsync("(document.activeElement.blur(), true)");

        await agent.Live.ClearAsync(new(agent.Agent, "presses", "mill", LiveKind.Alarm), TestContext.Current.CancellationToken);
        await PostAsync(agent, "mill", s_mill with { Alarm = false, Causes = null, Incident = s_mill.Incident! with { State = "closed" } });
        await tab.UntilTextAsync(".card .headline", "Closed: past its limit");
        await tab.UntilAsync($"document.querySelector('{NoteField}').checkVisibility()");
        await BreakAsync(agent, "mill", s_mill);
        var posted = await NextMessage.ListenAsync(agent, "mill", LiveKind.Command, "journal", "history");
        await tab.GoToPartAsync("open=line-1/presses/mill");
        await tab.UntilAsync("document.querySelector('#devices .noting')?.innerText.includes('Acknowledge')");
        await tab.Page.FocusAsync("#devices .noting input");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));

        Assert.Equal("note new seal", await posted);
    }

    [Fact]
    public async Task An_agent_that_is_back_is_asked_for_the_chart_and_its_old_alarm_is_no_news()
    {
        await using var fleet = await StartAsync();
        await using var tab = await chromium.OpenAsync(fleet.Address);

        var seen = await tab.Page.EvaluateFunctionAsync<string>(
            """
            async () => {
              const { Fleet } = await import(new URL("devices/fleet.js", location));
              const { Glance } = await import(new URL("device/glance.js", location));
              const [fleet, glance, news] = [new Fleet(), new Glance(), []];
              let asked = 0;
              window.fetch = path => (asked += `${path}`.includes("api/history"), new Promise(() => {}));
              for (const [condition, time] of [["alarm", "1"], ["lost", "1"], ["alarm", "1"], ["lost", "1"], ["alarm", "2"]]) {
                const row = { id: "a/b/c", name: "c", condition, alarm: { time }, values: [] };
                news.push(fleet.take([row]).length);
                glance.update(row, 0, null);
              }

              return `${news} ${asked}`;
            }
            """
        );

        Assert.Equal("0,0,0,0,1 3", seen);
    }

    [Fact]
    public async Task Set_asks_before_it_erases_the_name_that_one_machine_has_for_a_field()
    {
        await using var fleet = await StartAsync();
        await using var tab = await chromium.OpenAsync(fleet.Address);

        var reach = await tab.Page.EvaluateFunctionAsync<string>(
            """
            async () => {
              const { captionForm } = await import(new URL("fields/caption.js", location));
              const rows = [{ id: "a/b/c", name: "Mill", shown: { t1: { name: "Oil" } } }, { id: "a/b/d", name: "Saw" }];
              let action;
              const form = captionForm("b", { name: "t1" }, { press: pressed => action = pressed }, null, () => rows);
              form.querySelector("input").value = "Heat";
              form.dispatchEvent(new Event("submit"));
              return action.reach;
            }
            """
        );

        Assert.Equal("It erases the name that a command has given to it at Mill.", reach);
    }

    private static async Task BreakAsync(MqttSession agent, string id, LiveState state)
    {
        await RaiseAsync(agent, id, s_hot);
        await PostAsync(agent, id, state);
    }
}
