using FlameEdge.Hosting.Monitoring;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Live.Devices.PlayedRoom;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A monitor that gets no values does not say that all is well.</summary>
public sealed class BlindDeviceTests
{
    private readonly PlayedAgent _agent = Of(silentAfter: "20s");

    [Theory]
    [InlineData(Both)]
    [InlineData(0UL)]
    public async Task Messages_without_a_value_are_no_sign_of_life(ulong missing)
    {
        await _agent.SecondsAsync(3, () => _agent.Measure(4));
        await _agent.SecondsAsync(20, () => _agent.Report(0, missing));
        Assert.Null(_agent.Alarm("a"));

        await _agent.SecondsAsync(10, () => _agent.Report(0, missing));

        const string Text = "sends no values for 21 s: no celsius, no damp";
        Assert.Equal(("silent", $"a: {Text}", true), (_agent.Alarm("a")?.Kind, _agent.Alarm("a")?.Text, _agent.Shown("a")!.Silent));
        Assert.Equal($"the monitor of 'rooms' cannot see 'a': {Text}; check the sensor and what it sends", Assert.Single(_agent.Log));
        Assert.Equal($"a: {Text}", LiveFigures.Of([_agent.Monitor])!.Blind["rooms"]);
    }

    [Fact]
    public async Task A_field_that_loses_its_values_has_an_alarm_until_they_are_back()
    {
        await _agent.SecondsAsync(3, () => _agent.Measure(4));
        await _agent.SecondsAsync(21, () => _agent.Report(Celsius, Damp));
        Assert.Null(_agent.Alarm("a"));

        await _agent.SecondsAsync(1, () => _agent.Report(Celsius, Damp));
        Assert.Equal(("silent", "a: no damp for 21 s"), (_agent.Alarm("a")?.Kind, _agent.Alarm("a")?.Text));
        Assert.False(_agent.Shown("a")!.Silent);

        await _agent.SecondsAsync(100, () => _agent.Report(Celsius, 0));
        Assert.NotNull(_agent.Monitor.Overview.Blind);
        await _agent.SecondsAsync(61, () => _agent.Measure(4));
        Assert.Equal((null, null), (_agent.Alarm("a"), _agent.Monitor.Overview.Blind));
    }

    [Fact]
    public async Task Fields_that_are_only_absent_or_never_had_a_value_or_fail_now_and_then_raise_nothing()
    {
        await _agent.SecondsAsync(60, () => _agent.Report(Celsius, Damp));
        await _agent.SecondsAsync(1, () => _agent.Measure(4));
        await _agent.SecondsAsync(60, () => _agent.Report(Celsius, 0));
        for (var round = 0; round < 5; round++)
        {
            await _agent.SecondsAsync(15, () => _agent.Report(Celsius, Damp));
            await _agent.SecondsAsync(1, () => _agent.Report(Damp, 0));
        }

        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task What_has_never_sent_a_value_is_no_device()
    {
        await _agent.SecondsAsync(30, () => _agent.Report(0, Celsius));
        _agent.Monitor.NoteAvailability("a", Availability.Lost);
        await _agent.SecondsAsync(1);

        Assert.False(_agent.Monitor.Knows("a"));
        Assert.Null(_agent.Shown("a"));
        Assert.StartsWith("rooms: no value has come", _agent.Alarm("all")?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_device_that_reports_its_end_has_the_alarm_at_once_and_also_after_a_kill()
    {
        await _agent.SecondsAsync(3, () => _agent.Measure(4));

        _agent.Monitor.NoteAvailability("a", Availability.Lost);
        await _agent.TurnAsync();
        Assert.Equal("a: is offline", _agent.Alarm("a")?.Text);

        await _agent.StartAsync();
        await _agent.SecondsAsync(90);
        Assert.Equal("a: is offline", _agent.Alarm("a")?.Text);
        await _agent.SecondsAsync(61, () => _agent.Measure(4));
        Assert.Null(_agent.Alarm("a"));
    }

    [Fact]
    public async Task A_device_that_comes_back_with_a_broken_probe_keeps_its_alarm_with_another_text()
    {
        await _agent.SecondsAsync(1, () => _agent.Measure(4));
        await _agent.SecondsAsync(49);

        await _agent.SecondsAsync(1, () => _agent.Report(0, Both));

        Assert.Equal("a: silent for 21 s", Assert.Single(_agent.Raised).Alarm.Text);
        Assert.Equal("a: sends no values for 50 s: no celsius, no damp", _agent.Alarm("a")?.Text);
    }

    [Fact]
    public async Task Time_between_two_messages_without_values_counts_though_the_agent_has_stalled()
    {
        await _agent.SecondsAsync(1, () => _agent.Measure(4));
        _agent.IsListening = false;

        await _agent.PlayAsync(TimeSpan.FromSeconds(100), TimeSpan.FromSeconds(100), () => _agent.Report(0, Both));
        Assert.Null(_agent.Alarm("a"));

        await _agent.PlayAsync(TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(30), () => _agent.Report(0, Both));
        Assert.StartsWith("a: sends no values for 30 s", _agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_last_value_is_not_judged_for_ever()
    {
        var agent = Of(silentAfter: "1h");
        var step = TimeSpan.FromMinutes(10);
        var count = 0;
        await agent.PlayAsync(TimeSpan.FromDays(2), step, () => agent.Measure(4 + (count++ % 5 * 0.1f)));
        await agent.PlayAsync(2 * step, step, () => agent.Measure(12));
        Assert.Equal("unusual", agent.Alarm("a")?.Kind);

        await agent.PlayAsync(8 * step, step, () => agent.Report(Damp, Celsius));

        Assert.Equal(("a: no celsius for 70 min", null), (agent.Alarm("a")?.Text, agent.Shown("a")!.Unusual));
    }

    [Fact]
    public async Task The_last_value_of_a_blind_field_does_not_get_into_the_history()
    {
        await _agent.SecondsAsync(1, () => _agent.Measure(4));
        await _agent.SecondsAsync(300, () =>
        {
            _agent.Report(Celsius, Damp);
            _agent.Monitor.Take("a", [5, 60]);
        });

        var history = new LiveHistory(_agent.State, "rooms", _agent.Monitor.Terms.Values);
        var rows = await history.ReadAsync("a", _agent.Time.Start.AddMinutes(1), _agent.Time.GetUtcNow(), CancellationToken.None);
        Assert.Equal(4, rows.Count);
        Assert.All(rows, static row => Assert.Equal([5, float.NaN], row.Values));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_device_without_a_place_is_reported_until_a_place_is_free()
    {
        for (var device = 0; device <= DeviceLimit.Default; device++)
        {
            _agent.Measure(4, device: $"d{device}");
        }

        await _agent.TurnAsync();
        Assert.Equal((true, false), (_agent.Monitor.Knows("d4095"), _agent.Monitor.Knows("d4096")));
        Assert.StartsWith("more than 4096 devices send", _agent.Monitor.Overview.Blind, StringComparison.Ordinal);
        Assert.Contains("has no place for 'd4096'", Assert.Single(_agent.Log), StringComparison.Ordinal);

        _agent.Monitor.Requests.Command("d7", "forget");
        await _agent.TurnAsync();
        _agent.Measure(4, device: "d4096");
        Assert.Equal((false, true, null), (_agent.Monitor.Knows("d7"), _agent.Monitor.Knows("d4096"), _agent.Monitor.Overview.Blind));
    }
}
