using System.Text.Json.Nodes;
using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>The link from a notification to the page, as it arrives at a server.</summary>
[Trait("group", "broker")]
public sealed class PageLinkTests
{
    private const string Page = "https://plant.example/";
    private const string Card = $"{Page}#incident=gw-1/cnc/cnc_2";
    private readonly TestClock _time = new();

    [Theory]
    [InlineData(" https://Plant.example:443 ", Page, false)]
    [InlineData("http://10.0.0.5:8470/?key=secret#job=cnc", "http://10.0.0.5:8470/", true)]
    [InlineData("https://anna:secret@plant.example/hall 1/<|>", "https://plant.example/hall%201/%3C%7C%3E/", true)]
    [InlineData("http://[::1]:8470/#jobs=all?key=secret", "http://[::1]:8470/", true)]
    [InlineData("http://mühle.example/#jobs=all", "http://xn--mhle-0ra.example/", false)]
    [InlineData("https://anna:12/secret@plant.example", null, false)]
    [InlineData("https://anna:12#secret@plant.example", null, false)]
    [InlineData("https://plant.example/%3Fkey%3Dsecret", null, false)]
    [InlineData("plant.example:8470", null, false)]
    [InlineData("javascript:alert(1)", null, false)]
    public void An_address_keeps_only_scheme_host_port_and_path(string text, string? expected, bool hasSecret)
    {
        var isRead = PageLink.TryParse(text, out var page, out var hadSecret);

        Assert.Equal((expected is not null, expected, hasSecret), (isRead, page, hadSecret));
    }

    [Fact]
    public void A_link_leads_to_the_card_to_the_agent_or_to_the_first_screen()
    {
        Assert.Equal($"{Page}#incident=gw-1/cnc/a%252Fb%20%26%2B%3E%C3%BC", PageLink.Of(Page, Message("a%2Fb &+>ü")));
        Assert.Equal($"{Page}#agents=all&open=gw-1", PageLink.Of(Page, Message() with { Source = new("gw-1") { Subject = "disk" } }));
        Assert.Equal(Page, PageLink.Of(Page, MessageSummary.Of("gw-1", [Message(), Message("cnc-3")])));
        Assert.Equal(Page, PageLink.Of(Page, Notification.TestOf("gw-1", _time.GetUtcNow())));
        Assert.Equal(Page, PageLink.Of(Page, Message(new string('€', 100))));
    }

    [Theory]
    [InlineData("json", "link", $"\"{Card}\"")]
    [InlineData("gotify", "extras", $$$"""{"client::notification":{"click":{"url":"{{{Card}}}"}} }""")]
    public async Task The_link_is_the_only_new_key(string format, string key, string expected)
    {
        var message = Message();
        var linked = JsonNode.Parse((await SendAsync(format, message)).Body)!.AsObject();

        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), linked[key]), linked.ToJsonString());
        linked.Remove(key);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse((await SendAsync(format, message, page: null)).Body), linked));
    }

    [Fact]
    public async Task Text_ends_with_the_link_and_ntfy_opens_it_unless_its_address_has_another()
    {
        var plain = await SendAsync("ntfy", Message(), page: null);
        var linked = await SendAsync("ntfy", Message());

        Assert.Equal($"{plain.Body}\n{Card}", (await SendAsync("text", Message())).Body);
        Assert.Equal((plain.Body, Card), (linked.Body, linked.Headers["X-Click"]));
        Assert.False(plain.Headers.ContainsKey("X-Click"));
        Assert.False((await SendAsync("ntfy", Message(), query: "?click=x")).Headers.ContainsKey("X-Click"));
    }

    [Fact]
    public async Task Slack_and_teams_get_the_link_apart_from_the_plain_text()
    {
        var own = Message() with { Source = new("gw-1") };
        var blocks = JsonNode.Parse((await SendAsync("slack", own)).Body)!["blocks"]!.AsArray();
        var action = JsonNode.Parse((await SendAsync("teams", Message())).Body)!["attachments"]![0]!["content"]!["actions"]![0]!;

        Assert.Equal(["plain_text", "mrkdwn"], blocks.Select(static block => $"{block!["text"]!["type"]}"));
        Assert.Equal($"<{Page}#agents=all&amp;open=gw-1|Open the dashboard>", $"{blocks[1]!["text"]!["text"]}");
        Assert.Equal(("Action.OpenUrl", Card), ($"{action["type"]}", $"{action["url"]}"));
    }

    [Fact]
    public async Task Discord_cuts_the_text_and_leaves_the_link_whole()
    {
        var message = Message() with { State = Notification.Notice };
        message = message with { Alarm = message.Alarm with { Text = new string('*', 1200) } };
        var content = $"{JsonNode.Parse((await SendAsync("discord", message)).Body)!["content"]}";

        Assert.StartsWith(@"\*\*", content, StringComparison.Ordinal);
        Assert.EndsWith($"…\n<{Card}>", content, StringComparison.Ordinal);
        Assert.InRange(content.Length, 1900, 2000);
    }

    private Notification Message(string level = "cnc_2")
    {
        var alarm = new LiveAlarm("cnc 2: bearing for 30 s", "major", _time.GetUtcNow(), "class", []);
        return Notification.Of(new("gw-1", "cnc", level) { Device = "cnc 2" }, Notification.Began, alarm, _time.GetUtcNow());
    }

    private async Task<WebhookRequest> SendAsync(string format, Notification message, string? page = Page, string query = "")
    {
        using var folder = new TemporaryFolder();
        await using var server = new WebhookServer();
        await File.WriteAllTextAsync(folder["url"], server.Url.AbsoluteUri + query, TestContext.Current.CancellationToken);
        var webhook = new Webhook(new(folder["url"], format) { Page = page }, _time);

        var outcome = await webhook.SendAsync(message, TestContext.Current.CancellationToken);

        Assert.True(outcome.IsDelivered, outcome.Text);
        return Assert.Single(server.Requests);
    }
}
