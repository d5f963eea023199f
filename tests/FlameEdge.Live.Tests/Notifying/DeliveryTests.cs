using FlameEdge.State;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What people receive of tests, short alarms, refused messages and reminders.</summary>
public sealed class DeliveryTests : IAsyncLifetime
{
    private readonly MemoryStateStore _state = new();
    private readonly PlayedDelivery _played;

    public DeliveryTests() => _played = new(_state, "ntfy.sh");

    public async ValueTask InitializeAsync() => await _played.StartAsync();

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Fact]
    public void A_test_alarm_neither_uses_the_limit_nor_waits_for_it()
    {
        foreach (var kind in (string[])["test", "silent", "test"])
        {
            _played.Raise("a", kind);
            _played.Pass(1);
            Assert.Equal($"a: {kind}", _played.Heads.Last());
            _played.Set("a", null);
            _played.Pass(30);
        }
    }

    [Fact]
    public async Task An_alarm_that_ends_within_the_limit_is_told_with_its_length_and_holds_back_no_other()
    {
        _played.Raise("a");
        _played.Set("a", null);
        _played.Pass(300);
        _played.Raise("a");
        _played.Pass(240);
        _played.Set("a", null);
        await _played.StartAsync();
        _played.Pass(61);
        _played.Raise("a", "unusual");
        _played.Pass(2);

        Assert.Equal(["a: a further alarm lasted 4 min and has ended. It was: silent", "a: unusual"], _played.Heads.Skip(2));
    }

    [Fact]
    public void A_short_second_cause_is_told_while_the_first_goes_on()
    {
        var first = _played.Alarm("a", "state");
        _played.Set("a", first);
        _played.Set("a", first with { Others = [_played.Alarm("a", "unusual")] });
        _played.Pass(90);
        _played.Set("a", first);
        _played.Pass(600);

        Assert.Equal(["a: state", "a: a further alarm lasted 90 s and has ended. It was: unusual"], _played.Heads);
    }

    [Fact]
    public async Task Messages_outlast_two_days_of_refusals_and_arrive_in_order()
    {
        _played.Respond = static _ => PlayedDelivery.Refused;
        _played.Raise("a");
        _played.Pass(86_400);
        await _played.StartAsync();
        _played.Pass(86_400);
        Assert.Equal((false, 1), (_played.Status.IsWell, _played.Status.Waiting));
        _played.Respond = static _ => PlayedDelivery.Accepted;
        _played.Set("a", null);
        _played.Pass(5);

        Assert.Equal(["a: silent", "a: the alarm has ended. It was: silent"], _played.Heads);
        Assert.True(_played.Status.IsWell);
    }

    [Fact]
    public async Task A_message_that_is_itself_refused_blocks_no_other_and_is_counted_and_doctor_shows_it_for_a_day()
    {
        _played.Respond = static message => message.Source.Name == "a" ? PlayedDelivery.Refused : PlayedDelivery.Accepted;
        _played.Raise("a");
        _played.Raise("b");
        _played.Pass(30);
        await _played.StartAsync();
        _played.Raise("c");
        _played.Pass(1);

        Assert.Equal(["b: silent", "gw-1: 1 new alarm", "c: silent"], _played.Heads);
        Assert.Equal((false, "accepted; 1 message was lost, see the log"), (_played.Status.IsWell, _played.Status.Text));
        _played.Pass(86_400);
        Assert.True(_played.Status.IsWell);
    }

    [Fact]
    public void A_new_address_gets_the_oldest_refused_message_first()
    {
        _played.Respond = static _ => PlayedDelivery.Refused;
        _played.Raise("a");
        _played.Set("a", null);

        // The first message has had its three refusals, so the second would be next.
        _played.Pass(16);
        _played.Address = new(_played.Address, "/other");
        _played.Respond = static _ => PlayedDelivery.Accepted;
        _played.Pass(5);

        Assert.Equal(["began", "ended"], _played.Delivered.Select(static one => one.Message.State));
    }

    [Fact]
    public void A_receiver_that_refuses_summaries_still_gets_later_alarms()
    {
        _played.Respond = static message => message.State == "summary" ? PlayedDelivery.Refused : PlayedDelivery.Accepted;
        Enumerable.Range(0, 20).ToList().ForEach(number => _played.Raise($"d{number}"));
        _played.Pass(1000);
        _played.Raise("a");
        _played.Pass(5);

        Assert.Equal(["a: silent"], _played.Heads);
        Assert.Equal((false, 20), (_played.Status.IsWell, _played.Status.Waiting));
    }

    [Fact]
    public async Task A_major_alarm_is_repeated_through_restarts_until_it_is_acknowledged_and_again_after_a_further_cause()
    {
        await RepeatAsync(30);
        var alarm = _played.Alarm("a");
        _played.Set("a", alarm);
        _played.Pass(40 * 60);
        await _played.StartAsync();
        _played.Set("a", alarm);
        _played.Pass(30 * 60);
        _played.Set("a", alarm with { Acknowledged = _played.Time.GetUtcNow() });
        await _played.StartAsync();
        _played.Pass(130 * 60);
        _played.Set("a", alarm with { Others = [_played.Alarm("a", "unusual")] });
        _played.Pass(31 * 60);

        Assert.Equal(
            [(0, "began"), (30, "reminder"), (60, "reminder"), (200, "changed"), (230, "reminder")],
            _played.Delivered.Select(static one => ((int)one.At.TotalMinutes, one.Message.State))
        );
        Assert.Equal("a: not acknowledged after 30 min: silent", _played.Heads.ElementAt(1));
    }

    [Fact]
    public async Task A_warning_is_not_repeated()
    {
        await RepeatAsync(30);
        _played.Set("a", _played.Alarm("a") with { Severity = "warning" });
        _played.Pass(7200);

        Assert.Single(_played.Delivered);
    }

    [Fact]
    public async Task Frequent_reminders_do_not_delay_an_alarm()
    {
        await RepeatAsync(1);
        _played.Raise("a");
        _played.Pass(20_000);
        _played.Raise("b");
        _played.Pass(3);

        Assert.Equal("b: silent", _played.Heads.Last());
    }

    private Task RepeatAsync(int minutes)
    {
        _played.Settings = _played.Settings with { RepeatAfter = TimeSpan.FromMinutes(minutes) };
        return _played.StartAsync();
    }
}
