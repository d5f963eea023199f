using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>The way of messages to a server: order, retries, limits and restarts.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class NotifierTests : IAsyncDisposable
{
    private readonly WebhookServer _server = new();
    private readonly NotifyBench _bench = new();

    public NotifierTests() => _bench.Point("url", _server.Url);

    private IEnumerable<string> Heads => _server.Requests.Select(static request => request.Body.Split('\n')[0]);

    // The server first: that ends an attempt which hangs.
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _bench.DisposeAsync();
        Assert.DoesNotContain(WebhookServer.Secret, _bench.Log.ToString(), StringComparison.Ordinal);
        Assert.Empty(_bench.Log.Errors);
    }

    [Fact]
    public async Task Pauses_double_up_to_five_minutes_and_the_order_stays()
    {
        _server.Respond = _ => WebhookServer.Response(_server.Requests.Count < 8 ? 503 : 200);
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        _bench.End("cnc-1");

        foreach (var seconds in (int[])[5, 10, 20, 40, 80, 160, 300, 300])
        {
            await _bench.PassPauseAsync(TimeSpan.FromSeconds(seconds));
        }

        await _bench.DrainAsync();
        Assert.Equal([.. Enumerable.Repeat("cnc-1: is offline", 9), "cnc-1: the alarm has ended. It was: is offline"], Heads);
        Assert.Contains("status 503", Assert.Single(_bench.Log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pause_that_a_server_asks_for_holds_over_a_restart()
    {
        _server.Respond = static _ => WebhookServer.Response(429, headers: "Retry-After: 1800\r\n");
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        await _bench.PassPauseAsync(TimeSpan.FromMinutes(30));
        await _bench.AttemptedAsync();
        await _bench.StopAsync();

        _bench.Time.Advance(TimeSpan.FromMinutes(12));
        await _bench.StartAsync("url");

        await Eventually.HoldsAsync(() => _bench.Time.HasTimerOf(TimeSpan.FromMinutes(18)));
        Assert.Equal(2, _server.Requests.Count);
    }

    [Theory]
    [InlineData(404)]
    [InlineData(401)]
    [InlineData(403)]
    [InlineData(307)]
    [InlineData(400)]
    public async Task One_refusal_delays_a_message_and_keeps_the_order(int status)
    {
        _server.Respond = _ => WebhookServer.Response(_server.Requests.Count == 0 ? status : 200);
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        _bench.Raise("cnc-2");
        await _bench.PassPauseAsync(TimeSpan.FromSeconds(5));
        await _bench.DrainAsync();

        Assert.Equal(["cnc-1: is offline", "cnc-1: is offline", "cnc-2: is offline"], Heads);
        Assert.Equal(1, Count($"status {status}"));
    }

    [Fact]
    public async Task A_restart_sends_what_waits_and_repeats_nothing_that_was_confirmed()
    {
        _server.Respond = _ => WebhookServer.Response(_server.Requests.Count == 1 ? 503 : 200);
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        _bench.Raise("cnc-2");
        await _bench.PassPauseAsync(TimeSpan.FromSeconds(1));
        await _bench.AttemptedAsync();

        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        _bench.Raise("cnc-2");
        await _bench.DrainAsync();

        Assert.Equal(["cnc-1: is offline", "cnc-2: is offline", "cnc-2: is offline"], Heads);
        Assert.Empty(await _bench.StoredAsync());
    }

    [Fact]
    public async Task An_alarm_that_was_held_back_is_sent_without_a_further_change_also_after_a_restart()
    {
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        _bench.End("cnc-1");
        _bench.Raise("cnc-1");
        await _bench.DrainAsync();
        await _bench.StartAsync("url");
        var left = TimeSpan.FromMinutes(10) - _bench.Time.Elapsed;
        await Eventually.HoldsAsync(() => _bench.Time.HasTimerOf(left));

        _bench.Time.Advance(left);

        await _bench.AttemptedAsync();
        Assert.Equal("cnc-1: is offline\nAgent gw-1. This was 10 min ago.", _server.Requests[2].Body);
    }

    [Fact]
    public async Task A_webhook_that_hangs_delays_no_other()
    {
        await using var dead = new WebhookServer { Respond = static _ => null };
        _bench.Point("dead", dead.Url);
        await _bench.StartAsync("dead", "url");

        _bench.Raise("cnc-1");

        await Eventually.HoldsAsync(() => dead.Requests.Count == 1 && _bench.Notifier.Statuses() is [{ Waiting: 1 }, { Waiting: 0 }]);
        Assert.Equal(["cnc-1: is offline"], Heads);
    }

    [Fact]
    public async Task Messages_that_wait_go_to_an_address_that_is_written_later()
    {
        await _bench.StartAsync("later");
        _bench.Raise("cnc-1");
        await Eventually.HoldsAsync(() => _bench.Time.HasTimerOf(TimeSpan.FromSeconds(5)));
        Assert.Contains("later does not exist", Assert.Single(_bench.Notifier.Statuses()).Text, StringComparison.Ordinal);

        _bench.Point("later", _server.Url);
        _bench.Time.Advance(TimeSpan.FromSeconds(5));

        await _bench.DrainAsync();
        Assert.Equal(["cnc-1: is offline"], Heads);
    }

    [Fact]
    public async Task At_most_100_messages_are_stored_and_the_oldest_become_a_summary()
    {
        await _bench.StartAsync("missing");
        Enumerable.Range(0, 150).ToList().ForEach(number => _bench.Raise($"cnc-{number}"));

        var stored = await _bench.StoredAsync();
        Assert.InRange(stored.Count, 1, 100);
        Assert.Equal(150, stored.Sum(static message => message.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_server_gets_a_pause_of_half_an_hour_at_most_and_a_new_address_ends_it(bool restarts)
    {
        _server.Respond = static request => WebhookServer.Response(request.Path == "/new" ? 200 : 503, headers: "Retry-After: 86400\r\n");
        await _bench.StartAsync("url");
        _bench.Raise("cnc-1");
        await Eventually.HoldsAsync(() => _bench.Time.HasTimerOf(TimeSpan.FromMinutes(30)));
        _bench.Point("url", new(_server.Url, "/new"));
        await (restarts ? _bench.StartAsync("url") : Task.CompletedTask);
        await _bench.Time.SkipPausesAsync(TimeSpan.FromSeconds(3), () => _bench.Notifier.Statuses()[0].Waiting == 0);

        Assert.Equal("cnc-1: is offline\nAgent gw-1.", _server.Requests[1].Body);
    }

    [Fact]
    public async Task Messages_of_a_webhook_that_is_removed_are_logged()
    {
        await _bench.StartAsync("missing");
        _bench.Raise("cnc-1");

        await _bench.StartAsync();

        Assert.Empty(await _bench.StoredAsync());
        Assert.Equal(1, Count("\"cnc-1: is offline\" is dropped: its webhook is not configured"));
    }

    [Theory]
    [InlineData("old/a", "new/a", 1)]
    [InlineData("old/a old/b", "new/a new/b", 2)]
    [InlineData("a b", "a renamed", 2)]
    [InlineData("a b", "a", 1)]
    public async Task A_message_waits_once_for_each_webhook_after_their_files_have_moved(string before, string after, int webhooks)
    {
        await _bench.StartAsync(before.Split(' '));
        _bench.Raise("cnc-1");

        await _bench.StartAsync(after.Split(' '));
        await _bench.StartAsync(after.Split(' '));

        Assert.All(_bench.Notifier.Statuses(), static status => Assert.Equal(1, status.Waiting));
        Assert.Equal(webhooks, (await _bench.StoredAsync()).Count);
        Assert.Equal(0, Count("is dropped"));
    }

    [Fact]
    public async Task Each_webhook_keeps_its_own_messages_through_an_update_and_a_move_of_the_folder()
    {
        await _bench.StartAsync("old/a");
        _bench.Raise("cnc-1");
        await _bench.StartAsync("old/a", "old/b");
        _bench.Raise("cnc-2");

        _bench.NameOf = static path => Path.GetFileName(path);
        await _bench.StartAsync("old/a", "old/b");
        await _bench.StartAsync("new/b", "new/a");

        Assert.Equal([1, 2], _bench.Notifier.Statuses().Select(static status => status.Waiting));
    }

    [Fact]
    public async Task A_full_disk_stops_no_message()
    {
        await _bench.StartAsync("url");
        ((FullDiskStore)_bench.State).RefusesCommits = true;

        _bench.Raise("cnc-1");
        await _bench.DrainAsync();

        Assert.Equal((1, 1), (_server.Requests.Count, Count(FullDiskStore.Why)));
    }

    [Theory]
    [InlineData("notify_alarms")]
    [InlineData("notify_queues")]
    public async Task Damaged_state_is_logged_and_stops_no_message(string collection)
    {
        await _bench.State.CommitAsync([new(collection, "any", "[1]"u8.ToArray())], TestContext.Current.CancellationToken);
        await _bench.StartAsync("url");

        _bench.Raise("cnc-1");
        await _bench.DrainAsync();

        Assert.Equal((1, 1), (_server.Requests.Count, Count("are damaged")));
        Assert.False(_bench.Notifier.Statuses()[0].IsWell);
    }

    private int Count(string text) => _bench.Log.Warnings.Count(line => line.Contains(text, StringComparison.Ordinal));
}
