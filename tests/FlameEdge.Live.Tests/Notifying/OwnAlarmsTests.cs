using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.State;
using FlameEdge.Tests.Live.Journal;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What a program reports about itself. The webhook has no address, so all messages stay stored.</summary>
public sealed class OwnAlarmsTests : IAsyncDisposable
{
    private readonly NotifyBench _bench = new();
    private bool _isConnected = true;
    private (DateTimeOffset, bool)? _certificate;
    private DiskState _disk = new(null, 4_000_000_000, 8_000_000_000);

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

    [Theory]
    [InlineData(true, "the fleet's broker for 3 min, so alarms reach only this gateway's webhooks", "the fleet's broker is back")]
    [InlineData(false, "the sensors' broker for 3 min, so nothing is watched", "the sensors' broker is back, and watching goes on")]
    public async Task With_two_brokers_the_lost_one_is_named(bool hasSensors, string loss, string end)
    {
        await _bench.StartAsync("missing");
        var isBack = false;
        var own = new OwnAlarms("gw-1", _bench.Notifier, () => isBack || !hasSensors, () => null, _bench.Time)
        {
            HasSensorBroker = () => isBack || hasSensors,
        };
        Pass(own, 240);
        isBack = true;
        Pass(own, 5);

        Assert.Equal([$"gw-1: no connection to {loss}", $"gw-1: {end}"], (await _bench.StoredAsync()).Select(NotificationText.HeadOf));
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

    [Fact]
    public async Task A_disk_is_reported_before_it_is_full_when_it_is_full_and_when_it_works_again()
    {
        var own = await StartAsync();
        int[] counts = [.. new[] { 401, 399, 401, 0, 0, 599, 601 }.Select(PassWith)];

        Assert.Equal([0, 1, 1, 2, 2, 3, 4], counts);
        Assert.Equal(
            [
                "gw-1: the disk is nearly full: less than 400 MB are free",
                "gw-1: nothing is stored, because the disk is full. Alarms go on, but a restart loses what has changed. Free space there",
                "gw-1: the disk works again, and the state is stored",
                "gw-1: the disk has room again",
            ],
            (await _bench.StoredAsync()).Select(NotificationText.HeadOf)
        );

        int PassWith(int megabytes)
        {
            _disk = _disk with { FreeBytes = megabytes * 1_000_000L, Fault = megabytes == 0 ? DiskState.Full : null };
            return Pass(own, 5);
        }
    }

    [Fact]
    public async Task A_loss_gets_one_whole_message_and_one_entry_however_often_the_agent_starts()
    {
        var token = TestContext.Current.CancellationToken;
        var journal = new AgentJournal(_bench.State, _bench.Time);
        var loss = $"its database was found damaged. Lost: {string.Concat(Enumerable.Repeat("the history; ", 60))}and the journal";
        for (var start = 0; start < 3; start++)
        {
            await _bench.StartAsync("missing");
            var own = new OwnJournal("gw-1", journal, _bench.State, _bench.Time);
            await new LossNotice("gw-1", () => loss, _bench.Notifier, _bench.State).SendAsync(own, token);
            await own.SaveAsync(token);
        }

        var message = Assert.Single(await _bench.StoredAsync());
        Assert.Equal(("notice", "loss", $"gw-1: {loss}"), (message.State, message.Alarm.Kind, NotificationText.HeadOf(message)));
        Assert.Equal(loss, Assert.Single((await journal.PagesAsync()).Entries()).Text);
    }

    private async Task<OwnAlarms> StartAsync()
    {
        await _bench.StartAsync("missing");
        return new("gw-1", _bench.Notifier, () => _isConnected, () => _certificate, _bench.Time) { Disk = () => _disk };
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
