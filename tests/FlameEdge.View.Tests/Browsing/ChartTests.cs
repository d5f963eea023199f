using System.Globalization;
using System.Text.Json;
using FlameEdge.Live;
using PuppeteerSharp;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>A device's chart in a real browser: where it opens, how it follows and zooms, and its labels.</summary>
[Trait("group", "all")]
public sealed class ChartTests(Chromium chromium)
{
    private const string Plot = "document.querySelector('#device-view .plot')";
    private const string Windows = $"(Number({Plot}?.getAttribute('aria-valuemax')) + 1)";
    private const string Summary = $"document.getElementById({Plot}?.getAttribute('aria-describedby'))?.textContent";
    private const string Whole = "28800s";
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    [Fact]
    public async Task A_chart_opens_on_its_ten_minutes_of_data_and_follows_new_windows()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, words => words == Whole ? Rows(10, 1, 5) : Rows(0, 0, 77));
        await using var tab = await OpenAsync(fleet);

        await tab.UntilAsync($"{Summary}.includes('heat is from 5 to 77, at last 77')");

        Assert.Equal("11", await tab.ReadAsync(Windows));
        var left = await tab.ReadAsync($"{Plot}.querySelector('path').getBBox().x");
        Assert.InRange(double.Parse(left, CultureInfo.InvariantCulture), 0, 60);
    }

    [Fact]
    public async Task A_device_that_fell_silent_days_ago_opens_on_its_last_windows()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, words => words == "604800s" ? Rows(3010, 3001, 5) : Rows(0, 1, 0));
        await using var tab = await OpenAsync(fleet);

        Assert.Equal("10 168", await tab.ReadAsync($"`${{{Windows}}} ${{document.querySelector('.spans :checked').value}}`"));
    }

    [Theory]
    [InlineData("keyboard")]
    [InlineData("button")]
    [InlineData("wheel")]
    [InlineData("fingers")]
    public async Task A_zoomed_chart_shows_fewer_windows_until_it_shows_all_again(string tool)
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => Rows(100, 1, 5));
        await using var tab = await OpenAsync(fleet);

        await ZoomAsync(tab.Page, tool);

        await tab.UntilAsync($"{Windows} > 30 && {Windows} < 60");
        Assert.DoesNotContain("from=", await tab.ReadAsync("location.hash"), StringComparison.Ordinal);
        await tab.PressAsync("All");
        await tab.UntilAsync($"{Windows} === 100");
    }

    [Fact]
    public async Task A_zoomed_chart_reads_the_windows_that_a_long_time_leaves_out()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, words =>
            words.Contains(" until ", StringComparison.Ordinal) ? Rows(20.5, 20, 99) : Rows(500, 1, 5)
        );
        await using var tab = await OpenAsync(fleet);

        await ZoomAsync(tab.Page, "button");

        await tab.UntilAsync($"{Summary}.includes('at last 99')");
        await tab.PressAsync("All");
        await tab.UntilAsync($"{Summary}.includes('heat is from 5 to 5')");
    }

    [Fact]
    public async Task The_address_of_a_zoomed_chart_shows_the_same_time_and_signals()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => Rows(100, 1, 5));
        await using var tab = await OpenAsync(fleet);
        await ZoomAsync(tab.Page, "wheel");
        await tab.UntilAsync("location.hash.includes('signals=heat&zoom=')");

        await using var other = await chromium.OpenAsync(fleet.AddressOf((await tab.ReadAsync("location.hash"))[1..]));

        await other.UntilAsync($"{Summary} === {JsonSerializer.Serialize(await tab.ReadAsync(Summary))}");
    }

    [Fact]
    public async Task A_value_shows_the_digits_of_its_range_and_its_extremes()
    {
        await using var fleet = await StartAsync();
        var rows = $"[\"{Ago(2)}\",1013.28],[\"{Ago(1)}\",1013.3456]";
        await using var agent = await AgentAsync(fleet, _ =>
            $"\"values\":[\"heat\"],\"usual\":[],\"rows\":[{rows}],\"extremes\":[[[1013.25,1013.75]],[null]]"
        );
        await using var tab = await OpenAsync(fleet);

        Assert.Contains("heat is from 1,013.25 to 1,013.75, at last 1,013.346", await tab.ReadAsync(Summary), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_strip_of_a_state_has_a_gap_while_the_device_is_silent()
    {
        await using var fleet = await StartAsync();
        var rows = string.Join(
            ',',
            Enumerable.Range(0, 41).Where(static at => at is < 15 or > 25).Select(at => $"[\"{Ago(410 - (10 * at))}\",40]")
        );
        var changes = $"[\"{Ago(410)}\",\"door\",\"open\"]";
        await using var agent = await AgentAsync(fleet, _ =>
            $"\"values\":[\"heat mean\"],\"usual\":[null],\"rows\":[{rows}],\"changes\":[{changes}]"
        );

        await using var tab = await chromium.OpenAsync(fleet.AddressOf("device=line-1/presses/press-1"));

        await tab.UntilAsync($"{Plot}?.textContent.includes('openopen') === true");
    }

    [Fact]
    public async Task A_device_that_sends_only_states_has_a_strip_of_their_changes()
    {
        await using var fleet = await StartAsync();
        var changes = $"[\"{Ago(400)}\",\"door\",\"closed\"],[\"{Ago(200)}\",\"door\",\"open\"],[\"{Ago(100)}\",\"door\",null]";
        await using var agent = await AgentAsync(fleet, _ => $"\"values\":[],\"usual\":[],\"rows\":[],\"changes\":[{changes}]");

        await using var tab = await chromium.OpenAsync(fleet.AddressOf("device=line-1/presses/press-1"));

        await tab.UntilAsync($"{Plot}?.textContent.startsWith('doorclosedopenNo values') === true");
    }

    [Fact]
    public async Task Dates_that_end_in_the_future_follow_new_windows()
    {
        await using var fleet = await StartAsync();
        var replies = 0;
        await using var agent = await AgentAsync(fleet, words =>
            words.Contains(" until ", StringComparison.Ordinal) || ++replies < 2 ? Rows(10, 1, 5) : Rows(0, 0, 77)
        );
        await using var tab = await OpenAsync(fleet, $"&begin={Ago(60)}&end={Ago(-60)}");

        await tab.UntilAsync($"{Summary}.includes('at last 77')");
    }

    [Fact]
    public async Task The_note_on_hourly_means_goes_when_a_zoom_has_read_windows()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, words =>
            words.Contains("hourly", StringComparison.Ordinal) ? $"{Rows(600, 590, 5)},\"days\":400,\"hours\":2" : Rows(100, 1, 7)
        );
        await using var tab = await OpenAsync(fleet, "&hours=720");
        const string HasNote = "document.querySelector('.reading').textContent.includes('mean of 2 h')";
        await tab.UntilAsync(HasNote);

        await ZoomAsync(tab.Page, "button");

        await tab.UntilAsync($"{Summary}.includes('at last 7') && !{HasNote}");
    }

    [Fact]
    public async Task A_typed_beginning_after_the_end_labels_nothing()
    {
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => Rows(100, 1, 5));
        await using var tab = await OpenAsync(fleet, $"&from={Ago(60)}&to={Ago(40)}");
        await tab.Page.EvaluateExpressionAsync(
            "{ const from = document.querySelector('.period input'); from.value = '2999-01-01T00:00'; "
                + "from.dispatchEvent(new Event('change')); }"
        );
        await tab.Page.EvaluateExpressionAsync("document.querySelector('.period .report').textContent = ''");

        await tab.PressUntilTakenAsync(() => tab.PressAsync("worn"));

        await tab.UntilTextAsync(".period .report", "The end must be after the beginning.");
    }

    [Fact]
    public async Task Labels_are_drawn_counted_and_listed()
    {
        await using var fleet = await StartAsync();
        string[] labels = [Label(90, 80, "worn", 11), Label(60, 40, "ok", 21), Label(40, 20, "worn", 20)];
        await using var agent = await AgentAsync(fleet, _ => $"{Rows(100, 1, 5)},\"labels\":[{string.Join(',', labels)}]");
        await using var tab = await OpenAsync(fleet);

        await tab.UntilTextAsync(".labels h3", "Labels in this time: 31 rows of worn, 21 rows of ok");

        var bands = $"[...{Plot}.querySelectorAll('rect + text[font-weight]')].map(text => text.textContent).join()";
        Assert.Equal("worn,ok,worn", await tab.ReadAsync(bands));
        await tab.Page.ClickAsync(".labels tr:nth-child(2) button");
        await tab.UntilAsync($"{Windows} < 35 && decodeURIComponent(location.hash).includes('from={Ago(60)}&to={Ago(40)}')");

        string Label(int from, int to, string name, int rows) =>
            FormattableString.Invariant($$"""{"from":"{{Ago(from)}}","to":"{{Ago(to)}}","class":"{{name}}","rows":{{rows}}}""");
    }

    [Fact]
    public async Task Each_moment_has_the_usual_range_of_its_mode_beside_a_limit_and_a_second_machine()
    {
        const string Details = """
            "days":400,"ranges":[[[60,70]],[[3,6]]],"periods":[[0,0,"RUN"],[5,1,"IDLE"]],"shown":[["heat","Oil","K"]]
            """;
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => $"{Rows(10, 1, 5)},{Details}", new("heat", Above: 80));
        await PostAsync(agent.Session, "press-2", new LiveState { Device = "Q", Since = OpenPage.Noon });
        await using var tab = await OpenAsync(fleet, "&beside=line-1/presses/press-2");
        await tab.UntilAsync($"{Summary}.includes('Oil of Q is from 5 to 5')");

        await tab.Page.FocusAsync("#device-view .plot");
        await tab.Page.Keyboard.PressAsync("Home");
        var first = await tab.ReadAsync($"{Plot}.getAttribute('aria-valuetext')");
        await tab.Page.Keyboard.PressAsync("End");
        var last = await tab.ReadAsync($"{Plot}.getAttribute('aria-valuetext')");

        Assert.EndsWith("Oil 5 K, usually 60 to 70. Oil of Q 5 K. mode RUN", first, StringComparison.Ordinal);
        Assert.EndsWith("Oil 5 K, usually 3 to 6. Oil of Q 5 K. mode IDLE", last, StringComparison.Ordinal);
        Assert.Equal("1 1", await tab.ReadAsync($"['.usual', '.limit'].map(kind => {Plot}.querySelectorAll(kind).length).join(' ')"));
        Assert.Contains("Oil, Kusualupper limit 80 KQ", await tab.ReadAsync($"{Plot}.textContent"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dates_in_the_address_show_the_hourly_figures_of_that_time()
    {
        const int Day = 24 * 60;
        const string Details = "\"days\":400,\"hours\":1,\"extremes\":[[[2,9]]]";
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, words =>
            words == $"172800s hourly until {Ago(98 * Day)}" ? $"{Rows(99 * Day, 99 * Day, 5)},{Details}" : $"{Rows(0, 1, 0)},\"days\":400"
        );
        await using var tab = await OpenAsync(fleet, $"&begin={Ago(100 * Day)}&end={Ago(98 * Day)}");

        await tab.Page.FocusAsync("#device-view .plot");
        await tab.Page.Keyboard.PressAsync("Home");

        var reading = await tab.ReadAsync($"{Plot}.getAttribute('aria-valuetext')");
        Assert.EndsWith("heat 5, mean of 1 h from 2 to 9", reading, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dates_within_one_hour_show_the_figure_of_that_hour()
    {
        const int Hour = 10 * 24 * 60;
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => $"{Rows(Hour, Hour, 5)},\"days\":400,\"hours\":1");
        await using var tab = await OpenAsync(fleet, $"&begin={Ago(Hour - 15)}&end={Ago(Hour - 45)}");

        Assert.Contains("heat is from 5 to 5", await tab.ReadAsync(Summary), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_modes_of_a_chart_have_different_colours()
    {
        const string Details = """ "days":400,"periods":[[0,null,"low"],[5,null,"high"]] """;
        await using var fleet = await StartAsync();
        await using var agent = await AgentAsync(fleet, _ => $"{Rows(10, 1, 5)},{Details}");
        await using var tab = await OpenAsync(fleet);

        var bands = $"[...{Plot}.querySelectorAll('rect + text')].filter(text => /^(low|high)$/.test(text.textContent))";

        Assert.Equal("2", await tab.ReadAsync($"new Set({bands}.map(text => text.previousSibling.getAttribute('fill'))).size"));
    }

    [Fact]
    public async Task A_card_shows_the_value_whose_limit_is_broken_in_little_room()
    {
        await using var fleet = await StartAsync();
        var rows = string.Join(',', Enumerable.Range(1, 9).Select(minute => $"[\"{Ago(10 - minute)}\",5,85]"));
        await using var agent = await AgentAsync(
            fleet,
            _ => $"\"values\":[\"heat\",\"oil mean\"],\"usual\":[],\"rows\":[{rows}]",
            new("oil", Above: 80),
            isBroken: true
        );
        await RaiseAsync(agent.Session, "press-1", new("P: oil is 85, above the limit of 80", "major", _now, "limit", []));
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("incident=line-1/presses/press-1"), width: 390);

        await tab.UntilAsync("document.querySelector('.card .plot')?.textContent.includes('oilupper limit 80') === true");

        Assert.Equal("true", await tab.ReadAsync("document.querySelector('.glance').offsetHeight <= 230"));
    }

    // Each tool halves the time.
    private static async Task ZoomAsync(IPage page, string tool)
    {
        await page.HoverAsync("#device-view .plot");
        switch (tool)
        {
            case "keyboard":
                await page.FocusAsync("#device-view .plot");
                await page.Keyboard.PressAsync("+");
                break;
            case "button":
                await page.ClickAsync("[aria-label='Zoom in']");
                break;
            case "wheel":
                await page.Keyboard.DownAsync("Control");
                await page.Mouse.WheelAsync(0, -200);
                await page.Keyboard.UpAsync("Control");
                break;
            default:
                var y = await page.EvaluateExpressionAsync<int>($"Math.round({Plot}.getBoundingClientRect().top + 100)");
                foreach (var (type, right) in new[] { ("touchStart", 400), ("touchMove", 450), ("touchMove", 500) })
                {
                    var touchPoints = new[]
                    {
                        new
                        {
                            id = 0,
                            x = 300,
                            y,
                        },
                        new
                        {
                            id = 1,
                            x = right,
                            y,
                        },
                    };
                    await page.Client.SendAsync("Input.dispatchTouchEvent", new { type, touchPoints });
                }

                await page.Client.SendAsync("Input.dispatchTouchEvent", new { type = "touchEnd", touchPoints = Array.Empty<int>() });
                break;
        }
    }

    private static async Task<RememberingAgent> AgentAsync(
        WatchedFleet fleet,
        Func<string, string> history,
        LiveLimit? limit = null,
        bool isBroken = false
    )
    {
        var session = await fleet.AddAgentAsync("line-1");
        var values = new Dictionary<string, double>(StringComparer.Ordinal) { ["heat"] = 5 };
        await PostAsync(
            session,
            "press-1",
            new LiveState
            {
                Device = "P",
                Heard = OpenPage.Noon,
                Values = values,
                Bounds = limit is null ? null : [limit],
                Causes = isBroken ? [new("limit", "too hot") { Fields = [limit!.Field] }] : null,
                Since = OpenPage.Noon,
            }
        );
        return new(session, history);
    }

    private async Task<Tab> OpenAsync(WatchedFleet fleet, string more = "")
    {
        var tab = await chromium.OpenAsync(fleet.AddressOf($"device=line-1/presses/press-1{more}"));
        await tab.UntilAsync($"{Plot}?.querySelector('path') != null");
        return tab;
    }

    private string Ago(double minutes) => _now.AddMinutes(-minutes).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    // A window of each minute, from so many minutes ago to so many.
    private string Rows(double first, double last, int value)
    {
        var rows = Enumerable
            .Range(0, (int)(first - last + 1))
            .Select(row => FormattableString.Invariant($"[\"{Ago(first - row)}\",{value}]"));
        return $$""" "values":["heat"],"usual":[],"classes":["ok","worn"],"rows":[{{string.Join(',', rows)}}] """;
    }
}
