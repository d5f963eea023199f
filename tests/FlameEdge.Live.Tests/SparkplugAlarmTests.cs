using FlameEdge.Live.Settings;
using FlameEdge.Tests.Telemetry;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Live;

/// <summary>A Sparkplug device, from its messages to its alarms.</summary>
public sealed class SparkplugAlarmTests
{
    private const ulong Midnight = 1_772_409_600_000;
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly byte[] s_session = Metric(Name("bdSeq"), LongValue(3));

    private readonly PlayedAgent _agent = new(
        PlayedReader
            .SettingsOf(""" "format":"sparkplug", "filter":"spBv1.0/dairy/#", "deviceLevel":4, "fields":["heat"], "states":["mode"] """)
            .Sources[0],
        MonitorReading.Read("""[{"dataset":"x","silentAfter":"10m","alarm":{"when":{"mode":["fault"]}}}]"""u8).For(["x"]).Monitors[0]
    );

    private ulong Now => Midnight + (ulong)_agent.Time.Elapsed.TotalMilliseconds;

    [Fact]
    public async Task The_death_of_a_node_raises_the_alarm_of_its_device_until_the_next_birth()
    {
        SendBirths();
        await _agent.PlayAsync(5 * s_minute, s_minute, SendData);

        _agent.Send("spBv1.0/dairy/NDEATH/plc", s_session);
        await _agent.TurnAsync();
        Assert.Equal("vat: is offline", Assert.Single(_agent.Raised).Alarm.Text);

        await _agent.PlayAsync(s_minute, s_minute, SendBirths);
        await _agent.PlayAsync(5 * s_minute, s_minute, SendData);
        Assert.Null(_agent.Alarm("vat"));
    }

    [Fact]
    public async Task A_state_is_known_by_its_alias_after_a_restart()
    {
        await _agent.PlayAsync(s_minute, s_minute, SendBirths);
        await _agent.StopAsync();
        await _agent.StartAsync();

        _agent.Send("spBv1.0/dairy/DDATA/plc/vat", Message(Now, Metric(Alias(7), Text(15, "FAULT"))));
        await _agent.TurnAsync();

        Assert.Equal("vat: mode is FAULT", _agent.Alarm("vat")?.Text);
    }

    [Fact]
    public async Task A_restart_raises_no_alarm()
    {
        SendBirths();
        await _agent.PlayAsync(5 * s_minute, s_minute, SendData);
        await _agent.StopAsync();
        await _agent.StartAsync();

        await _agent.PlayAsync(15 * s_minute, s_minute, SendData);

        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task An_agent_that_has_missed_the_birth_raises_an_alarm_and_logs_the_remedy()
    {
        SendBirths();
        await _agent.PlayAsync(5 * s_minute, s_minute, SendData);
        await _agent.StopAsync();
        await _agent.StartAsync();

        var otherAlias = Metric(Alias(2), DoubleValue(4));
        await _agent.PlayAsync(15 * s_minute, s_minute, () => _agent.Send("spBv1.0/dairy/DDATA/plc/vat", Message(Now, otherAlias)));

        Assert.Equal("silent", _agent.Alarm("vat")?.Kind);
        Assert.Contains(_agent.Log, static line => line.Contains("Node Control/Rebirth", StringComparison.Ordinal));
    }

    private void SendBirths()
    {
        _agent.Send("spBv1.0/dairy/NBIRTH/plc", Message(Now, s_session));
        _agent.Send(
            "spBv1.0/dairy/DBIRTH/plc/vat",
            Message(Now, Metric(Name("heat"), Alias(1), DoubleValue(4)), Metric(Name("mode"), Alias(7), Text(15, "run")))
        );
    }

    private void SendData() => _agent.Send("spBv1.0/dairy/DDATA/plc/vat", Message(Now, Metric(Alias(1), DoubleValue(4))));
}
