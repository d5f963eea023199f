using System.Net;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using Microsoft.Extensions.Configuration;
using static FlameEdge.View.Tests.OpenPage;

namespace FlameEdge.View.Tests;

/// <summary>Who can use the page, and what a click on it does.</summary>
[Trait("group", "broker")]
public class RequestTests
{
    private const string Press1 = "line-1/presses/press-1";

    [Fact]
    public async Task Only_the_page_itself_can_answer_a_question()
    {
        await using var page = await AskingAsync();
        using var stranger = page.NewBrowser();
        var answer = new
        {
            id = Press1,
            answer = "bearing",
            question = "w81",
        };
        var posted = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Answer);

        await RefusedAsync(stranger, HttpStatusCode.Unauthorized);
        await RefusedAsync(page.Browser, HttpStatusCode.Forbidden, static request => request.Headers.Remove("X-FlameEdge"));
        await RefusedAsync(page.Browser, HttpStatusCode.Forbidden, static request => request.Headers.Remove("Origin"));
        await RefusedAsync(page.Browser, HttpStatusCode.Forbidden, static request => From(request, "http://127.0.0.1:1"));
        await RefusedAsync(page.Browser, HttpStatusCode.Forbidden, static request => From(request, "null"));
        await RefusedAsync(page.Browser, HttpStatusCode.NotFound, static request => request.Headers.Host = "page.example");
        await RefusedAsync(page.Browser, HttpStatusCode.BadRequest, static request =>
            request.Content!.Headers.ContentType = new("text/plain")
        ); // It has a body.
        await RefusedAsync(page.Browser, HttpStatusCode.BadRequest, static request => OfferBody(
                request,
                new
                {
                    id = Press1,
                    answer = "bearing",
                    question = "w81",
                    more = new string('x', ViewServer.LongestBody),
                }
            ));
        await RefusedAsync(page.Browser, HttpStatusCode.BadRequest, static request =>
            request.Content = new StringContent($$"""{"id":"{{Press1}}"}""", Encoding.UTF8, "application/json")
        );
        await RefusedAsync(page.Browser, HttpStatusCode.BadRequest, static request =>
            request.Content = new StringContent(
                $$"""{"id":"{{Press1}}","answer":"broken","question":"w81"}""",
                Encoding.UTF8,
                "application/json"
            )
        );
        using var request = Press(page.Origin, "/api/answer", answer with { answer = "healthy" });
        using var done = await page.Browser.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NoContent, done.StatusCode);
        Assert.Equal("""{"id":"w81","class":"healthy"}""", await posted); // The first one that came: the others have sent nothing.

        async Task RefusedAsync(HttpClient browser, HttpStatusCode code, Action<HttpRequestMessage>? change = null)
        {
            using var request = Press(page.Origin, "/api/answer", answer);
            change?.Invoke(request);
            using var refused = await browser.SendAsync(request, TestContext.Current.CancellationToken);
            Assert.Equal(code, refused.StatusCode);
            if (code is HttpStatusCode.Forbidden or HttpStatusCode.BadRequest)
            {
                Assert.NotEmpty(
                    JsonElement
                        .Parse(await refused.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))
                        .GetProperty("error")
                        .GetString()!
                ); // Null fails too.
            }
        }
    }

    [Fact]
    public async Task An_answer_is_about_what_the_person_saw()
    {
        await using var page = await AskingAsync();
        var posted = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Answer);

        using var late = Press(
            page.Origin,
            "/api/answer",
            new
            {
                id = Press1,
                answer = "bearing",
                question = "w80",
            }
        );
        using var refused = await page.Browser.SendAsync(late, TestContext.Current.CancellationToken);
        using var ofAlarm = Press(page.Origin, "/api/answer", new { id = Press1, answer = "usual" });
        using var done = await page.Browser.SendAsync(ofAlarm, TestContext.Current.CancellationToken);

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.NoContent), (refused.StatusCode, done.StatusCode));
        Assert.Contains(
            "This question is closed",
            await refused.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        Assert.Equal("usual", await posted); // The first one that came, and not an answer to the open question.
    }

    [Fact]
    public async Task A_marked_time_gets_its_label()
    {
        await using var page = await AskingAsync();
        var posted = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Answer);

        await RefusedAsync(
            new
            {
                id = Press1,
                from = "2026-03-01T11:30:00Z",
                label = "bearing",
            }
        );
        await RefusedAsync(
            new
            {
                id = Press1,
                from = "2026-03-01T11:30:00Z",
                to = "2026-03-01T11:00:00Z",
                label = "bearing",
            }
        );
        await RefusedAsync(
            new
            {
                id = Press1,
                from = "yesterday",
                to = "2026-03-01T11:00:00Z",
                label = "bearing",
            }
        );
        using var request = Press(
            page.Origin,
            "/api/label",
            new
            {
                id = Press1,
                from = "2026-03-01T12:00:00+01:00",
                to = "2026-03-01T11:30:00Z",
                label = "bearing",
            }
        );
        using var done = await page.Browser.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NoContent, done.StatusCode);
        Assert.Equal("""{"from":"2026-03-01T11:00:00Z","to":"2026-03-01T11:30:00Z","class":"bearing"}""", await posted);

        async Task RefusedAsync(object body)
        {
            using var request = Press(page.Origin, "/api/label", body);
            using var refused = await page.Browser.SendAsync(request, TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        }
    }

    [Fact]
    public async Task A_command_reaches_the_device()
    {
        await using var page = await AskingAsync();
        var posted = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Command);

        using var request = Press(page.Origin, "/api/command", new { id = Press1, command = "pause 8h" });
        using var done = await page.Browser.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NoContent, done.StatusCode);
        Assert.Equal("pause 8h", await posted);
    }

    [Theory]
    [InlineData("/", HttpStatusCode.Unauthorized)]
    [InlineData("/?key=0123456789abcdef0123456789abcdef", HttpStatusCode.Unauthorized)]
    [InlineData("/app.js", HttpStatusCode.Unauthorized)]
    [InlineData("/api/devices", HttpStatusCode.Unauthorized)]
    public async Task Nothing_is_shown_without_the_key(string path, HttpStatusCode code)
    {
        await using var page = await OpenAsync();
        using var stranger = page.NewBrowser();

        using var refused = await stranger.GetAsync(new Uri(path, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(code, refused.StatusCode);
        Assert.StartsWith(
            "default-src 'none'; script-src 'self'",
            Assert.Single(refused.Headers.GetValues("Content-Security-Policy")),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "watch or view",
            await refused.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    private static void From(HttpRequestMessage request, string origin)
    {
        request.Headers.Remove("Origin");
        request.Headers.Add("Origin", origin);
    }

    // The server knows the device and its question when this returns.
    private static async Task<OpenPage> AskingAsync()
    {
        var page = await OpenAsync(new LiveState { Device = "Press 1", Since = Noon });
        await page.PostAsync(
            "press-1",
            LiveKind.Question,
            JsonSerializer.SerializeToUtf8Bytes(
                new LiveQuestion("w81", Noon, "bearing", 0.5, ["healthy", "bearing"], []),
                LiveJson.Default.LiveQuestion
            )
        );
        await using var events = await EventReader.OpenAsync(page.Browser);
        await events.RowAsync(static row => row.GetProperty("question").ValueKind == JsonValueKind.Object);
        return page;
    }
}
