using System.Text;
using System.Text.Json;
using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What arrives at a server, compared with what the documentation of each service demands.</summary>
[Trait("group", "broker")]
public sealed class WebhookFormatTests
{
    private const string Markup = "<!channel> <https://a.example|b> *c* & [d](https://e.example) {{DATE(2026-01-01T00:00:00Z)}} \"ü\\";
    private readonly TestClock _time = new();

    public static TheoryData<string> Formats => [.. WebhookBody.Formats];

    [Theory]
    [InlineData("https://ntfy.sh/plant", "ntfy")]
    [InlineData("http://NTFY.plant.example:8080/plant", "ntfy")]
    [InlineData("https://gotify.plant.example/message?token=x", "gotify")]
    [InlineData("https://discord.com/api/webhooks/1/x", "discord")]
    [InlineData("https://hooks.slack.com/services/T/B/x", "slack")]
    [InlineData("https://default1.2.environment.api.powerplatform.com:443/powerautomate/x?sig=y", "teams")]
    [InlineData("https://prod-1.westeurope.logic.azure.com/workflows/x", "teams")]
    [InlineData("https://hooks.slack.com.plant.example/ntfy", "json")]
    [InlineData("http://127.0.0.1:8123/api/webhook/x", "json")]
    public void The_host_decides_on_the_format(string address, string format) => Assert.Equal(format, Webhook.FormatFor(new(address)));

    [Fact]
    public async Task Text_is_the_alarm_with_its_first_value()
    {
        var request = await SendAsync("text", Message("cnc-2"));

        Assert.Equal(("POST", "text/plain; charset=utf-8"), (request.Method, request.Headers["Content-Type"]));
        Assert.Equal("cnc-2: bearing for 30 s: vib_rms is 4.25, usually 1.25 to 2.25\nAgent gw-1.", request.Body);
    }

    [Fact]
    public async Task A_late_message_has_its_age_and_the_count_of_other_alarms()
    {
        var message = Message("cnc-2") with { State = "ended", Skipped = 3 };
        _time.Advance(TimeSpan.FromHours(3));

        Assert.Equal(
            "cnc-2: the alarm has ended. It was: bearing for 30 s\nAgent gw-1. This was 3 h ago. 3 other alarms since the last message.",
            (await SendAsync("text", message)).Body
        );
    }

    [Fact]
    public async Task Json_is_the_alarm_with_agent_dataset_device_and_state()
    {
        var message = Message(Markup);
        var request = await SendAsync(null, message);

        using var json = JsonDocument.Parse(request.Body);
        string[] keys = ["agent", "dataset", "device", "state", "kind", "time", "messageId"];
        Assert.Equal("application/json", request.Headers["Content-Type"]);
        Assert.Equal(
            ["gw-1", "cnc", Markup, "began", "class", "2026-01-01T12:00:00Z", message.Id],
            keys.Select(key => json.RootElement.GetProperty(key).GetString())
        );
        var alarm = json.RootElement.Deserialize(LiveJson.Default.LiveAlarm);
        Assert.Equal((message.Alarm.Text, 4.25), (alarm?.Text, alarm?.Because[0].Is));
    }

    [Fact]
    public async Task Slack_gets_plain_text_without_mentions_and_links()
    {
        var request = await SendAsync("slack", Message(Markup));

        using var json = JsonDocument.Parse(request.Body);
        var section = Assert.Single(json.RootElement.GetProperty("blocks").EnumerateArray());
        var text = section.GetProperty("text");
        Assert.Equal("application/json", request.Headers["Content-Type"]);
        Assert.Equal(("section", "plain_text"), (TypeOf(section), TypeOf(text)));
        Assert.False(json.RootElement.GetProperty("mrkdwn").GetBoolean());
        Assert.Equal(TextOf(text), TextOf(json.RootElement));
        Assert.StartsWith("&lt;!channel&gt; &lt;https://a.example|b&gt; *c* &amp; [d]", TextOf(text), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Teams_gets_an_adaptive_card_whose_elements_have_no_markdown()
    {
        var request = await SendAsync("teams", Message(Markup));

        using var json = JsonDocument.Parse(request.Body);
        var attachment = Assert.Single(json.RootElement.GetProperty("attachments").EnumerateArray());
        var card = attachment.GetProperty("content");
        var blocks = card.GetProperty("body").EnumerateArray().ToList();
        var runs = blocks.ConvertAll(static block => Assert.Single(block.GetProperty("inlines").EnumerateArray()));
        Assert.Equal(("application/json", "message"), (request.Headers["Content-Type"], TypeOf(json.RootElement)));
        Assert.Equal("application/vnd.microsoft.card.adaptive", attachment.GetProperty("contentType").GetString());
        Assert.Equal(("AdaptiveCard", "1.2"), (TypeOf(card), card.GetProperty("version").GetString()));
        Assert.Equal(["RichTextBlock", "RichTextBlock", "TextRun", "TextRun"], blocks.Concat(runs).Select(TypeOf));
        Assert.Contains("*c* & [d](https://e.example) { { DATE", TextOf(runs[0]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Discord_gets_content_without_markdown_links_and_mentions()
    {
        using var json = JsonDocument.Parse(
            (await SendAsync("discord", Message(@"# @everyone <@1> \*a* ||b|| [c](https://d.example)"))).Body
        );

        Assert.StartsWith(
            @"\# \@everyone \<\@1\> \\\*a\* \|\|b\|\| \[c\]\(https\:\/\/d\.example\)",
            json.RootElement.GetProperty("content").GetString(),
            StringComparison.Ordinal
        );
        Assert.Empty(json.RootElement.GetProperty("allowed_mentions").GetProperty("parse").EnumerateArray());
    }

    [Theory]
    [InlineData("discord", "", "?wait=true")]
    [InlineData("discord", "?thread_id=7&wait=false&a=%20", "?thread_id=7&a=%20&wait=true")]
    [InlineData("json", "?a=1", "?a=1")]
    public async Task Only_discord_is_asked_to_save_a_message_before_it_confirms_it(string format, string query, string sent) =>
        Assert.Equal($"/{WebhookServer.Secret}{sent}", (await SendAsync(format, Message("a"), query)).Path);

    [Theory]
    [InlineData("began", "major", "4", 8)]
    [InlineData("began", "warning", "3", 5)]
    [InlineData("ended", "major", "2", 2)]
    public async Task Ntfy_and_gotify_get_a_title_and_a_priority(string state, string severity, string ofNtfy, int ofGotify)
    {
        var message = Message("Kühl\r\nX-Tags: a");
        message = message with { State = state, Alarm = message.Alarm with { Severity = severity } };
        var ntfy = await SendAsync("ntfy", message);
        using var json = JsonDocument.Parse((await SendAsync("gotify", message)).Body);
        var gotify = json.RootElement;

        Assert.Equal((ofNtfy, ofGotify), (ntfy.Headers["X-Priority"], gotify.GetProperty("priority").GetInt32()));
        Assert.False(ntfy.Headers.ContainsKey("X-Tags"));
        Assert.EndsWith(": Kühl  X-Tags: a", gotify.GetProperty("title").GetString(), StringComparison.Ordinal);
        Assert.Equal(ntfy.Body, gotify.GetProperty("message").GetString());
    }

    [Theory]
    [InlineData("accepted", "Please check: a", 5)]
    [InlineData("unchecked", "Please check: a", 5)]
    [InlineData("repaired", "Ended: a", 2)]
    public async Task An_alarm_that_time_has_ended_is_no_quiet_all_clear(string reason, string title, int priority)
    {
        using var json = JsonDocument.Parse((await SendAsync("gotify", Message("a") with { State = "ended", Reason = reason })).Body);

        Assert.Equal(title, json.RootElement.GetProperty("title").GetString());
        Assert.Equal(priority, json.RootElement.GetProperty("priority").GetInt32());
    }

    [Theory]
    [InlineData("discord", "content", '*', 2000)]
    [InlineData("slack", "text", '&', 3000)]
    public async Task A_long_summary_keeps_its_count_within_the_limit_of_a_chat(string format, string key, char letter, int limit)
    {
        var summary = MessageSummary.Of("gw-1", [.. Enumerable.Repeat(Message(new(letter, 600)), 20)]);
        using var json = JsonDocument.Parse((await SendAsync(format, summary)).Body);
        var text = $"{json.RootElement.GetProperty(key)}";

        Assert.InRange(text.Length, 1, limit);
        Assert.Contains("20 new alarms", text, StringComparison.Ordinal);
    }

    // Limits: 4096 bytes at ntfy, 3000 characters in a section of Slack, 28 KB in Teams.
    [Theory]
    [InlineData("&")]
    [InlineData("€")]
    [InlineData("a🔧")]
    [InlineData("\r\n\u001b")]
    public async Task A_long_alarm_stays_within_the_limits_of_each_service(string letters)
    {
        var message = Message(string.Concat(Enumerable.Repeat(letters, 4000))) with { Skipped = int.MaxValue };

        var text = (await SendAsync("text", message)).Body;
        using var slack = JsonDocument.Parse((await SendAsync("slack", message)).Body);
        Assert.InRange(Encoding.UTF8.GetByteCount(text), 1, 4096);
        Assert.Equal("\n", string.Concat(text.Where(char.IsControl)));
        Assert.InRange(TextOf(slack.RootElement.GetProperty("blocks")[0].GetProperty("text")).Length, 1, 3000);
        Assert.InRange((await SendAsync("teams", message)).Body.Length, 1, 28_000);
    }

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task Half_a_letter_in_a_name_does_not_stop_a_message(string format) =>
        Assert.Contains("bearing for 30 s", (await SendAsync(format, Message("cnc\ud83d"))).Body, StringComparison.Ordinal);

    private static string? TypeOf(JsonElement element) => element.GetProperty("type").GetString();

    private static string TextOf(JsonElement element) => element.GetProperty("text").GetString() ?? string.Empty;

    private Notification Message(string device)
    {
        var alarm = new LiveAlarm($"{device}: bearing for 30 s", "major", _time.GetUtcNow(), "class", [new("vib_rms", 4.25, [1.25, 2.25])]);
        return Notification.Of(NotifyBench.Source(device), "began", alarm, _time.GetUtcNow());
    }

    private async Task<WebhookRequest> SendAsync(string? format, Notification message, string query = "")
    {
        using var folder = new TemporaryFolder();
        await using var server = new WebhookServer();
        await File.WriteAllTextAsync(folder["url"], server.Url.AbsoluteUri + query, TestContext.Current.CancellationToken);

        var outcome = await new Webhook(new(folder["url"], format), _time).SendAsync(message, TestContext.Current.CancellationToken);

        Assert.True(outcome.IsDelivered, outcome.Text);
        return Assert.Single(server.Requests);
    }
}
