using System.Net;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using static FlameEdge.View.Tests.People.LoginPage;

namespace FlameEdge.View.Tests.People;

/// <summary>Which name the page sends to an agent.</summary>
[Trait("group", "broker")]
public class NameTests
{
    [Theory]
    [InlineData("Anna", "by Anna: pause 8h", """{"class":"usual","by":"Anna"}""")]
    [InlineData("key", "pause 8h", "usual")]
    [InlineData("password", "pause 8h", "usual")]
    public async Task Only_a_login_gives_a_name(string who, string command, string answer)
    {
        await using var page = await StartAsync(hasPassword: who == "password");
        var browser = await OpenAsync(page, who);
        var commanded = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Command);
        var answered = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Answer);

        var signed = await page.PressAsync(browser, "/api/command", new { id = Press1, command = "by Bob: resume" });
        await page.PressAsync(
            browser,
            "/api/command",
            new
            {
                id = Press1,
                command = "pause 8h",
                by = "Bob",
            }
        );
        await page.PressAsync(
            browser,
            "/api/answer",
            new
            {
                id = Press1,
                answer = "usual",
                by = "Bob",
            }
        );

        Assert.Equal((HttpStatusCode.BadRequest, command, answer), (signed.Code, await commanded, await answered));
    }

    [Theory]
    [InlineData("key", null)]
    [InlineData("Anna", "Anna")]
    public async Task An_answer_that_looks_like_JSON_stays_the_name_of_a_class(string who, string? name)
    {
        const string Answer = """ {"class":"usual","by":"Bob"}""";
        await using var page = await StartAsync();
        var browser = await OpenAsync(page, who);
        var answered = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Answer);

        await page.PressAsync(browser, "/api/answer", new { id = Press1, answer = Answer });

        var sent = JsonElement.Parse(await answered);
        Assert.Equal(
            (Answer, name),
            (sent.GetProperty("class").GetString(), sent.TryGetProperty("by", out var by) ? by.GetString() : null)
        );
    }

    // The server knows the device when this returns.
    private static async Task<HttpClient> OpenAsync(LoginPage page, string who)
    {
        await page.PostAsync();
        var browser = await page.BrowserAsync(who == "Anna" ? who : null);
        if (who == "password")
        {
            browser.DefaultRequestHeaders.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"Anna:{Password}")));
        }

        await page.GetAsync(browser, who == "key" ? page.Server.Address.PathAndQuery : "/");
        await using var events = await EventReader.OpenAsync(browser);
        await events.RowAsync(static _ => true);
        return browser;
    }
}
