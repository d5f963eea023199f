using System.Collections.Concurrent;
using FlameEdge.Live;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>What a device's row shows in a real browser.</summary>
[Trait("group", "all")]
public sealed class RowTests(Chromium chromium)
{
    private const string Opened = "open=line-1/presses/press-1";
    private const string Commands = "[...document.querySelectorAll('.details .commands button strong')].map(one => one.textContent).join()";
    private static readonly LiveState s_press = new() { Device = "press-1", Since = OpenPage.Noon };

    [Fact]
    public async Task A_row_shows_the_first_value_with_a_curve_from_the_agents_history()
    {
        var asked = new ConcurrentQueue<string>();
        await using var fleet = await StartAsync();
        await using var agent = new RememberingAgent(await fleet.AddAgentAsync("line-1"), words =>
        {
            asked.Enqueue(words);
            return """ "values":["1","heat mean"],"usual":[],"rows":[["2026-03-01T11:58:00Z",7,10],["2026-03-01T11:59:00Z",7,10]] """;
        });
        var values = new Dictionary<string, double>(StringComparer.Ordinal) { ["heat mean"] = 40, ["1"] = 7 };
        await PostAsync(agent.Session, "press-1", s_press with { Heard = OpenPage.Noon, Values = values });
        await using var tab = await chromium.OpenAsync(fleet.Table);

        // Two windows of the history, then the newer value of the state. The drawing has 104 by 28 points, with an edge of 3.
        await tab.UntilAsync("document.querySelector('.curve .line')?.getAttribute('d') === 'M3.0 25.0L52.0 25.0L101.0 3.0'");

        await tab.UntilTextAsync(".head .value", "heat 40");
        Assert.Equal(["3600s brief", "86400s brief"], asked.Distinct(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("class", "worn", null, 3.1, "^worn since [-0-9 :]+, known from line-2$")]
    [InlineData("class", "looks like worn, known from line-2", "heat", null, "^looks like worn, known from line-2: heat$")]
    [InlineData("unusual", "unusual", "heat is 9", 3.1, "^unusual since [-0-9 :]+: heat is 9$")]
    [InlineData("silent", "silent", null, 4.1, "^silent for 4 h$")]
    public async Task An_alarms_text_holds_hours_later(string kind, string what, string? detail, double? hours, string shown)
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var cause = new LiveCause(kind, what)
        {
            Since = TimeProvider.System.GetUtcNow() - (hours * TimeSpan.FromHours(1)),
            Detail = detail,
            Classes = kind == "class" ? ["worn"] : null,
        };
        await PostAsync(agent, "press-1", s_press with { Alarm = true, Text = "old words", Causes = [cause], From = "line-2" });
        await RaiseAsync(agent, "press-1", new("press-1: old words", "major", TimeProvider.System.GetUtcNow().AddHours(-3.1), kind, []));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));

        await tab.UntilAsync("document.querySelector('.alarm h3') !== null");

        var why = await tab.TextAsync(".head .why");
        Assert.Matches(shown, why);
        Assert.Equal($"press-1: {why}", await tab.TextAsync(".alarm h3"));
    }

    [Fact]
    public async Task A_resting_incident_is_not_ok_and_can_be_reported_as_repaired()
    {
        await using var fleet = await StartAsync();
        var incident = new LiveIncident("i1", OpenPage.Noon, "oil is 84", "resting");
        var state = s_press with { Incident = incident, Ended = new("resting", "within the limit") };
        await PostAsync(await fleet.AddAgentAsync("line-1"), "press-1", state);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));

        await tab.UntilTextAsync(".head .why", "oil is 84; now within the limit");

        Assert.Equal("Resting", await tab.TextAsync(".head .state"));
        await tab.UntilAsync($"{Commands}.includes('Repaired')");
    }

    [Fact]
    public async Task Each_cause_shows_its_own_time_and_the_announced_answer_has_a_button()
    {
        const string Unusual = "unusual for 31 s: heat is 9; counts as usual after 24 h unless you answer 'unusual'";
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var began = TimeProvider.System.GetUtcNow().AddHours(-3.1);
        LiveCause[] causes =
        [
            new("silent", "silent") { Since = began.AddHours(-1) },
            new("unusual", "unusual")
            {
                Since = began,
                Detail = "heat is 9",
                UsualAfterSeconds = 86_400,
            },
        ];
        await PostAsync(agent, "press-1", s_press with { Alarm = true, Text = $"silent for 60 min; also {Unusual}", Causes = causes });
        var alarm = new LiveAlarm("press-1: silent for 60 min", "major", began, "silent", []) { Id = "a1" };
        await RaiseAsync(agent, "press-1", alarm with { Others = [new($"press-1: {Unusual}", "warning", began, "unusual", [])] });
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));

        await tab.UntilAsync("document.querySelector('.alarm [data-answer=unusual]') !== null");

        Assert.Matches("^silent for 4 h; also unusual since [-0-9 :]+: heat is 9;", await tab.TextAsync(".head .why"));
    }

    [Fact]
    public async Task A_reason_shows_its_text_and_all_its_figures_on_a_phone()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var reason = new LiveReason("heat mean", 91234.5, [51234.5, 71234.5])
        {
            Text = "heat is higher than its load explains",
            AlarmBelow = 41234,
            AlarmAbove = 81234,
        };
        await RaiseAsync(agent, "press-1", new("unusual", "warning", OpenPage.Noon, "unusual", [reason]));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened), width: 360);

        await tab.UntilTextAsync(".alarm tbody th", "heat is higher than its load explains");

        await tab.UntilTextAsync(".alarm td:last-child", "below 41,234, above 81,234");
        var cut = "[...document.querySelectorAll('.alarm td')].filter(cell => cell.getBoundingClientRect().right > innerWidth).length";
        Assert.Equal("0", await tab.ReadAsync(cut));
    }

    [Fact]
    public async Task A_test_alarm_names_the_checks_that_are_ready()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        var alarm = new LiveAlarm("test alarm", "warning", OpenPage.Noon, "test", []) { Checks = [] };
        await RaiseAsync(agent, "press-1", alarm);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));

        await tab.UntilTextAsync(".alarm p", "No check for unusual behaviour is ready yet.");
        await RaiseAsync(agent, "press-1", alarm with { Checks = ["range", "stuck"] });
        await tab.UntilTextAsync(".alarm p", "Ready checks: range, stuck.");
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task Each_of_200_machines_shows_its_whole_name_and_no_rows_overlap(int width)
    {
        const string Whole = """
            [...document.querySelectorAll('.device')].every((row, index, rows) => {
              const [box, name, cell] = [row, row.querySelector('.name'), row.querySelector('.device-name')]
                .map(one => one.getBoundingClientRect());
              return name.right <= cell.right + 1 && name.bottom <= box.bottom && document.documentElement.scrollWidth <= innerWidth
                && (index === 0 || Math.abs(rows[index - 1].getBoundingClientRect().bottom - box.top) <= 1);
            })
            """;
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await Task.WhenAll(
            Enumerable
                .Range(1, 200)
                .Select(number =>
                    PostAsync(
                        agent,
                        $"m-{number}",
                        s_press with
                        {
                            Device = $"injection-moulder-{number}-{new string('W', number * 37 % 78)}",
                        }
                    )
                )
        );
        await using var tab = await chromium.OpenAsync(fleet.Table, width);

        await tab.UntilAsync($"document.querySelector('#shown').innerText.startsWith('200 of 200') && {Whole}");
        await tab.UntilAsync($"(scrollTo(0, 1e6), document.querySelector('[data-id$=m-200]') && {Whole})");
    }

    [Fact]
    public async Task Only_a_paused_device_can_be_resumed()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "press-1", s_press);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf(Opened));

        await tab.UntilAsync($"{Commands} === 'Test alarm,Remove…'");
        await PostAsync(agent, "press-1", s_press with { Paused = OpenPage.Noon.AddHours(8) });
        await tab.UntilAsync($"{Commands} === 'Resume,Test alarm,Remove…'");
    }

    [Fact]
    public async Task A_lone_device_has_its_datasets_name_and_all_devices_together_are_not_counted()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "all", s_press with { Device = "all" });
        await using var tab = await chromium.OpenAsync(fleet.Table);
        await tab.UntilTextAsync(".device .name", "presses");
        await tab.UntilTextAsync("#conditions strong", "1");

        await PostAsync(agent, "press-1", s_press);
        await PostAsync(agent, "press-2", s_press with { Device = "press-2" });

        await tab.UntilTextAsync(".device[data-state=group]:nth-child(3) .name", "All devices of presses");
        await tab.UntilTextAsync("#shown", "2 of 2 shown, the most urgent first");
    }
}
