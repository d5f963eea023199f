using System.Collections.Concurrent;
using System.Diagnostics;
using FlameEdge.Live.Notifying;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>One attempt: what each response means, and that no result reveals the address.</summary>
[Trait("group", "broker")]
public sealed class WebhookTests : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly WebhookServer _server = new();
    private readonly TestClock _time = new();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(200, true, false)]
    [InlineData(202, true, false)]
    [InlineData(400, false, false)]
    [InlineData(403, false, false)]
    [InlineData(410, false, false)]
    [InlineData(408, false, true)]
    [InlineData(429, false, true)]
    [InlineData(500, false, true)]
    [InlineData(503, false, true)]
    public async Task The_status_decides_whether_the_server_is_busy_or_refuses(int status, bool isDelivered, bool isPassing)
    {
        _server.Respond = _ => WebhookServer.Response(status);

        var outcome = await SendAsync();

        Assert.Equal((isDelivered, isPassing), (outcome.IsDelivered, outcome.IsPassing));
        Assert.StartsWith("127.0.0.1 ", outcome.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(301)]
    [InlineData(307)]
    public async Task A_redirect_is_not_followed(int status)
    {
        _server.Respond = _ => WebhookServer.Response(status, headers: $"Location: {_server.Url}/other\r\n");

        var outcome = await SendAsync();

        Assert.Single(_server.Requests);
        Assert.Equal((false, false), (outcome.IsDelivered, outcome.IsPassing));
        Assert.Contains("redirects", outcome.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Retry-After: 90\r\n")]
    [InlineData("Date: Mon, 01 Jun 2026 10:00:00 GMT\r\nRetry-After: Mon, 01 Jun 2026 10:01:30 GMT\r\n")]
    public async Task The_pause_that_a_server_asks_for_is_read(string headers)
    {
        _server.Respond = _ => WebhookServer.Response(429, headers: headers);

        Assert.Equal(TimeSpan.FromSeconds(90), (await SendAsync()).RetryAfter);
    }

    [Theory]
    [InlineData("channel_is_archived", "channel_is_archived")]
    [InlineData("""{"code":40301,"error":"forbidden"}""", "code :40301, error : forbidden")]
    [InlineData("Cannot POST /" + WebhookServer.Secret + "?sig=a%2Fb", "Cannot POST /*** *** ***/***")]
    [InlineData("no hook t0k3nofth...\n\u001b[0m", "no hook ***... 0m")]
    [InlineData("login of anna with hunter2", "login of *** with ***")]
    public async Task A_refusal_has_its_reason_without_any_part_of_the_address(string body, string reason)
    {
        _server.Respond = _ => WebhookServer.Response(404, body);

        var outcome = await SendAsync($"http://anna:hunter2@{_server.Url.Authority}{_server.Url.AbsolutePath}?sig=a%2Fb");

        Assert.Equal($"127.0.0.1 refuses the message (status 404: {reason}); check the address and the format", outcome.Text);
    }

    [Fact]
    public async Task A_refusal_whose_text_is_damaged_is_still_a_refusal()
    {
        _server.Respond = static _ => "HTTP/1.1 403 Any\r\nTransfer-Encoding: chunked\r\n\r\nno length\r\n";

        var outcome = await SendAsync();

        Assert.Equal((false, false), (outcome.IsDelivered, outcome.IsPassing));
    }

    [Fact]
    public async Task A_login_in_the_address_is_sent_as_a_header()
    {
        await SendAsync($"http://anna:p%40ss@{_server.Url.Authority}/plant");

        Assert.Equal("Basic YW5uYTpwQHNz", Assert.Single(_server.Requests).Headers["Authorization"]);
    }

    [Fact]
    public async Task An_attempt_ends_after_ten_seconds()
    {
        _server.Respond = static _ => null;
        var sending = SendAsync();
        await Eventually.HoldsAsync(() => _server.Requests.Count == 1);

        _time.Advance(TimeSpan.FromSeconds(10));

        var outcome = await sending;
        Assert.Equal((true, "127.0.0.1 has not responded in 10 s"), (outcome.IsPassing, outcome.Text));
    }

    [Fact]
    public async Task A_response_that_is_not_http_is_not_quoted()
    {
        _server.Respond = static request => $"unknown command {request.Path}\r\n\r\n";

        Assert.Equal("127.0.0.1 cannot be reached: its response is not HTTP; check the port", (await SendAsync()).Text);
    }

    [Theory]
    [InlineData("")]
    [InlineData("plant.example/" + WebhookServer.Secret)]
    [InlineData("/" + WebhookServer.Secret)]
    [InlineData("mqtt://plant.example/" + WebhookServer.Secret)]
    public async Task A_file_without_an_address_is_named_but_not_quoted(string content)
    {
        var outcome = await SendAsync(content);

        Assert.True(outcome.IsPassing);
        Assert.Equal($"the first line of {_folder["url"]} is not an address; write one that begins with https:// or http://", outcome.Text);
    }

    [Fact]
    public async Task No_trace_has_the_address()
    {
        var traced = new ConcurrentQueue<string>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = static source => source.Name == "System.Net.Http",
            Sample = static (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = activity => traced.Enqueue($"{activity.GetTagItem("url.full")}"),
        };
        ActivitySource.AddActivityListener(listener);

        Assert.True((await SendAsync()).IsDelivered);

        Assert.DoesNotContain(traced, static url => url.Contains(WebhookServer.Secret, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("1", true, false)]
    [InlineData("Microsoft Teams endpoint returned HTTP error 429 with ContextId 7", false, true)]
    [InlineData("failed with error: Microsoft Teams endpoint returned HTTP error 400", false, false)]
    public async Task The_status_of_teams_is_read_from_the_text_of_a_success(string body, bool isDelivered, bool isPassing)
    {
        _server.Respond = _ => WebhookServer.Response(200, body);
        var outcome = await SendAsync(format: "teams");

        Assert.Equal((isDelivered, isPassing), (outcome.IsDelivered, outcome.IsPassing));
    }

    private async Task<WebhookOutcome> SendAsync(string? content = null, string? format = null)
    {
        await File.WriteAllTextAsync(_folder["url"], content ?? $"{_server.Url}\r\nnotes", TestContext.Current.CancellationToken);
        return await new Webhook(new(_folder["url"], format), _time).TestAsync("gw-1", TestContext.Current.CancellationToken);
    }
}
