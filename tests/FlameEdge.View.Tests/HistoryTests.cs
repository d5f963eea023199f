using System.Net;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using static FlameEdge.View.Tests.OpenPage;

namespace FlameEdge.View.Tests;

/// <summary>What the page gets of a device's last hours.</summary>
[Trait("group", "broker")]
public class HistoryTests
{
    private const string Press1 = "line-1/presses/press-1";

    [Fact]
    public async Task The_page_gets_signals_and_states_of_the_last_hours()
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await KnownAsync(page);
        var asked = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Command);

        var reading = page.Browser.GetStringAsync(Of(Press1, "8"), TestContext.Current.CancellationToken);
        var words = (await asked).Split(' ');
        Assert.Equal(("history", "28800s"), (words[0], words[1]));
        foreach (
            var part in (string[])
                [
                    $$"""{"id":"{{words[2]}}","part":1,"parts":2,"values":["heat mean","flow mean"]"""
                        + ""","usual":[[18,25],null],"rows":[["2026-03-01T12:00:00Z",20.5,1],["2026-03-01T12:01:00Z",null,2]]}""",
                    $$"""{"id":"{{words[2]}}","part":2,"parts":2,"rows":[]"""
                        + ""","states":[{"time":"2026-03-01T12:00:00Z","kind":"class","text":"<b>worn</b>"}]"""
                        + ""","classes":["fine","worn"]}""",
                ]
        )
        {
            await page.PostAsync("press-1", LiveKind.History, Encoding.UTF8.GetBytes(part));
        }

        var reply = JsonElement.Parse(await reading);
        Assert.Equal("""["2026-03-01T12:00:00Z","2026-03-01T12:01:00Z"]""", reply.GetProperty("times").GetRawText());
        Assert.Equal(
            """[{"name":"heat mean","usual":[18,25],"values":[20.5,null]},{"name":"flow mean","usual":null,"values":[1,2]}]""",
            reply.GetProperty("signals").GetRawText()
        );
        Assert.Equal(
            ("class", "<b>worn</b>"),
            (reply.GetProperty("states")[0].GetProperty("kind").GetString(), reply.GetProperty("states")[0].GetProperty("text").GetString())
        );
        Assert.Equal(["fine", "worn"], reply.GetProperty("classes").EnumerateArray().Select(static name => name.GetString()));
        Assert.Equal(TimeSpan.FromHours(8), reply.GetProperty("to").GetDateTimeOffset() - reply.GetProperty("from").GetDateTimeOffset());
    }

    [Fact]
    public async Task A_month_is_read_as_hourly_figures()
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await KnownAsync(page);
        await using var agent = new Browsing.RememberingAgent(page.Line, words =>
            $$""" "days":400,"values":["{{words}}"],"usual":[],"rows":[["2026-03-01T12:00:00Z",1]] """
        );

        var reply = JsonElement.Parse(await page.Browser.GetStringAsync(Of(Press1, "720"), TestContext.Current.CancellationToken));

        Assert.Equal("2592000s hourly", reply.GetProperty("signals")[0].GetProperty("name").GetString());
    }

    [Theory]
    [InlineData(167, 167, "604800s")]
    [InlineData(48, 49, "604800s")]
    [InlineData(48, 167, "604800s hourly")]
    public async Task Hourly_figures_replace_windows_that_were_removed_for_lack_of_space(int windowsAge, int figuresAge, string expected)
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await KnownAsync(page);
        var now = TimeProvider.System.GetUtcNow();
        await using var agent = new Browsing.RememberingAgent(page.Line, words =>
        {
            var first = now.AddHours(words.EndsWith("hourly", StringComparison.Ordinal) ? -figuresAge : -windowsAge);
            return $$""" "days":88,"values":["{{words}}"],"usual":[],"rows":[[{{JsonSerializer.Serialize(first)}},1]] """;
        });

        var reply = JsonElement.Parse(await page.Browser.GetStringAsync(Of(Press1, "168"), TestContext.Current.CancellationToken));

        Assert.Equal(expected, reply.GetProperty("signals")[0].GetProperty("name").GetString());
    }

    [Theory]
    [InlineData("line-1/presses/press-9", "8", HttpStatusCode.NotFound, "There is no device")]
    [InlineData(Press1, "0", HttpStatusCode.BadRequest, "Reload the page")]
    [InlineData(Press1, "9601", HttpStatusCode.BadRequest, "Reload the page")]
    [InlineData(Press1, "all", HttpStatusCode.BadRequest, "Reload the page")]
    [InlineData("", "8", HttpStatusCode.BadRequest, "Reload the page")]
    public async Task What_has_no_history_is_said_in_words(string id, string hours, HttpStatusCode code, string words)
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await KnownAsync(page);

        await RefusedAsync(page, Of(id, hours), code, words);
    }

    [Theory]
    [InlineData("seconds=0")]
    [InlineData("seconds=34560001")]
    [InlineData("hours=4000000000")]
    [InlineData("seconds=60&until=soon")]
    public async Task A_time_without_a_meaning_is_refused(string time)
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });

        await RefusedAsync(page, new($"/api/history?id={Press1}&{time}", UriKind.Relative), HttpStatusCode.BadRequest, "Reload the page");
    }

    [Fact]
    public async Task An_agent_that_sends_no_values_is_not_asked_for_a_curve()
    {
        await using var page = await OpenAsync(
            new LiveState
            {
                Device = "Press 1",
                Heard = Noon,
                Since = Noon,
            }
        );
        await KnownAsync(page);

        await RefusedAsync(page, new($"/api/curve?id={Press1}", UriKind.Relative), HttpStatusCode.NotFound, "There are no values");
    }

    [Fact]
    public async Task A_lost_agent_is_not_waited_for()
    {
        await using var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await KnownAsync(page);
        await page.Line.DisposeAsync();
        await using (var events = await EventReader.OpenAsync(page.Browser))
        {
            await events.RowAsync(static row => row.GetProperty("condition").GetString() == "lost");
        }

        await RefusedAsync(page, Of(Press1, "8"), HttpStatusCode.BadGateway, "'line-1' is lost");
    }

    private static Uri Of(string id, string hours) => new($"/api/history?id={Uri.EscapeDataString(id)}&hours={hours}", UriKind.Relative);

    private static async Task KnownAsync(OpenPage page)
    {
        await using var events = await EventReader.OpenAsync(page.Browser);
        await events.RowAsync(static row => row.GetProperty("id").GetString() == Press1);
    }

    private static async Task RefusedAsync(OpenPage page, Uri address, HttpStatusCode code, string words)
    {
        using var refused = await page.Browser.GetAsync(address, TestContext.Current.CancellationToken);
        Assert.Equal(code, refused.StatusCode);
        Assert.Contains(
            words,
            JsonElement
                .Parse(await refused.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))
                .GetProperty("error")
                .GetString(),
            StringComparison.Ordinal
        );
    }
}
