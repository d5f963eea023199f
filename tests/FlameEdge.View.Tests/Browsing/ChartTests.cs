using System.Globalization;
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

        await tab.UntilAsync($"{Summary}.includes('heat is from 5 to 99')");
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

    private static async Task<RememberingAgent> AgentAsync(WatchedFleet fleet, Func<string, string> history)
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
                Since = OpenPage.Noon,
            }
        );
        return new(session, history);
    }

    private async Task<Tab> OpenAsync(WatchedFleet fleet)
    {
        var tab = await chromium.OpenAsync(fleet.AddressOf("device=line-1/presses/press-1"));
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
