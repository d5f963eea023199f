using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Tests.Live.Journal;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What a program reports about itself. The webhook has no address, so all messages stay stored.</summary>
public sealed class OwnAlarmsTests : IAsyncDisposable
{
    private readonly NotifyBench _bench = new();
    private bool _isConnected = true;
    private (DateTimeOffset, bool)? _certificate;

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task A_broker_that_is_lost_for_seven_minutes_is_reported_once_also_over_a_restart_and_so_is_its_return()
    {
        var own = await StartAsync();
        Pass(own, 60);
        _isConnected = false;
        Assert.Equal((0, 1), (Pass(own, 175), Pass(own, 5)));
        own = await StartAsync();
        Pass(own, 240);
        _isConnected = true;
        Pass(own, 5);

        Assert.Equal(
            ["gw-1: no connection to the broker for 3 min, so nothing is watched", "gw-1: the broker is back, and watching goes on"],
            (await _bench.StoredAsync()).Select(NotificationText.HeadOf)
        );
    }

    [Fact]
    public async Task A_certificate_that_ends_soon_is_reported_and_hides_no_lost_broker()
    {
        var end = _bench.Time.GetUtcNow().AddDays(7);
        _certificate = (end, true);
        _isConnected = false;
        var own = await StartAsync();
        Assert.Equal(2, Pass(own, 180));
        _certificate = null;
        Assert.Equal(2, Pass(own, 60));
        _certificate = (end.AddDays(23), false);
        Pass(own, 60);

        var messages = await _bench.StoredAsync();
        Assert.Equal(
            ["began certificate", "began broker", "ended certificate"],
            messages.Select(static one => $"{one.State} {one.Alarm.Kind}")
        );
        Assert.Contains("2026-01-08 12:00 UTC", messages[0].Alarm.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lost_broker_is_in_the_journal_once_with_its_real_length_also_without_a_webhook()
    {
        var token = TestContext.Current.CancellationToken;
        var journal = new AgentJournal(_bench.State, _bench.Time);
        await _bench.StartAsync();
        foreach (var (isConnected, seconds) in new[] { (false, 180), (false, 240), (true, 5) })
        {
            var stored = new OwnJournal("gw-1", journal, _bench.State, _bench.Time);
            await stored.LoadAsync(token);
            var own = new OwnAlarms("gw-1", _bench.Notifier, () => isConnected, static () => null, _bench.Time, stored);
            _bench.Time.Advance(TimeSpan.FromSeconds(seconds));
            own.Check();
            await stored.SaveAsync(token);
        }

        Assert.Equal(
            [
                "alarm broker: no connection to the broker for 3 min, so nothing is watched",
                "ended broker: back to normal. It was: no connection to the broker for 7 min, so nothing is watched",
            ],
            (await journal.PagesAsync()).Entries().Select(static entry => $"{entry.Event} {entry.Kind}: {entry.Text}")
        );
    }

    private async Task<OwnAlarms> StartAsync()
    {
        await _bench.StartAsync("missing");
        return new("gw-1", _bench.Notifier, () => _isConnected, () => _certificate, _bench.Time);
    }

    // Gives the number of messages so far.
    private int Pass(OwnAlarms own, int seconds)
    {
        for (var left = TimeSpan.FromSeconds(seconds); left > TimeSpan.Zero; left -= OwnAlarms.Pause)
        {
            _bench.Time.Advance(OwnAlarms.Pause);
            own.Check();
        }

        return _bench.Notifier.Statuses()[0].Waiting;
    }
}
