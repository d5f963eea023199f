using System.Text;
using System.Text.Json;
using FlameEdge.Control.Profiles;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live;

/// <summary>Every sensor profile, from its settings to an alarm on the third day.</summary>
public sealed class SensorProfileAlarmTests
{
    private const string Device = "device-1";
    private static readonly string s_profiles = Path.Combine(SharedData.RepositoryRoot, "firmware-profiles");
    private static readonly TimeSpan s_faultBegins = TimeSpan.FromDays(2.1);

    // Days of samples at 512 Hz would take minutes. So such a sensor sends one second of them every five minutes.
    private static readonly TimeSpan s_betweenBursts = TimeSpan.FromMinutes(5);

    public static IEnumerable<TheoryDataRow<string>> Sensors =>
        from folder in Directory.EnumerateDirectories(s_profiles)
        let name = Path.GetFileName(folder)
        where File.Exists(Path.Combine(folder, "profile.json")) && IsSensor(name)
        select new TheoryDataRow<string>(name);

    [Theory]
    [MemberData(nameof(Sensors))]
    [Trait("group", "all")]
    public async Task A_fault_on_the_third_day_raises_the_first_alarm_and_it_lasts(string name)
    {
        var profile = SensorProfile.Read(FileOf(name, "profile.json"));
        var agent = Pasted(name);
        var states = new[] { SensorSimulator.StatesOf(profile)[0] };
        var sensor = new SensorSimulator(profile, Device, seed: 1, states, dwellSeconds: 0);

        await PlayAsync(agent, sensor, s_faultBegins);
        Assert.Empty(agent.Raised.Select(static one => $"{one.At}: {one.Alarm.Text}"));

        states[0] = SensorSimulator.StatesOf(profile)[1];
        await PlayAsync(agent, sensor, TimeSpan.FromDays(1.2));

        var (at, level, alarm) = Assert.Single(agent.Raised);
        Assert.Equal((Device, "unusual"), (level, alarm.Kind));
        Assert.InRange(at - s_faultBegins, TimeSpan.Zero, TimeSpan.FromHours(2));
        Assert.Empty(agent.Ended);
        Assert.Empty(agent.Log);
    }

    [Theory]
    [InlineData("esphome", "device-1/status", "offline")]
    [InlineData("tasmota", "tele/device-1/LWT", "Offline")]
    [InlineData("shelly-gen1", "shellies/device-1/online", "false")]
    [InlineData("shelly-gen2", "device-1/online", "false")]
    public async Task The_last_will_of_a_device_raises_an_alarm_at_once(string name, string topic, string will)
    {
        var agent = Pasted(name);
        var sensor = new SensorSimulator(SensorProfile.Read(FileOf(name, "profile.json")), Device, seed: 1, ["healthy"], dwellSeconds: 0);
        await PlayAsync(agent, sensor, TimeSpan.FromMinutes(10));

        agent.Send(topic, will);
        await agent.TurnAsync();

        Assert.Equal($"{Device}: is offline", agent.Alarm(Device)?.Text);
    }

    [Theory]
    [InlineData("shelly-gen1", "shellies/device-1/relay/0", "on")]
    [InlineData("shelly-gen2", "device-1/status/switch:0", """{"id":0,"output":true,"temperature":{"tC":41.2,"tF":106.2}}""")]
    [InlineData("zigbee2mqtt", "zigbee2mqtt/device-1", """{"state":"ON","brightness":254,"linkquality":87}""")]
    public async Task A_relay_without_a_meter_and_a_lamp_are_not_watched(string name, string topic, string message)
    {
        var agent = Pasted(name);
        agent.Send(topic, message);

        await agent.PlayAsync(TimeSpan.FromHours(4), TimeSpan.FromMinutes(10));

        Assert.Empty(agent.Monitor.Overview.Levels());
    }

    [Fact]
    public async Task A_zigbee_sensor_in_a_steady_room_is_not_silent_between_its_hourly_reports()
    {
        var agent = Pasted("zigbee2mqtt");
        for (var hour = 0; hour < 6; hour++)
        {
            agent.Send("zigbee2mqtt/cellar", """{"temperature":12.1,"humidity":70}""");
            await agent.PlayAsync(TimeSpan.FromMinutes(hour == 3 ? 122 : 61), TimeSpan.FromMinutes(1));
        }

        Assert.Empty(agent.Raised);
    }

    private static bool IsSensor(string name) =>
        File.ReadAllText(FileOf(name, "profile.json")).Contains("\"kind\": \"sensor\"", StringComparison.Ordinal);

    private static string FileOf(string profile, string name) => Path.Combine(s_profiles, profile, name);

    private static PlayedAgent Pasted(string name)
    {
        using var pasted = JsonDocument.Parse(File.ReadAllText(FileOf(name, "profile.json")));
        var telemetry = TelemetryReading.Read(Section("telemetry"));
        var monitors = MonitorReading.Read(Section("monitors")).For([.. telemetry.Sources.Select(static source => source.Name)]);
        Assert.Empty(telemetry.Refused);
        Assert.Empty(monitors.Refused);
        return new(Assert.Single(telemetry.Sources), Assert.Single(monitors.Monitors));

        byte[] Section(string key) => Encoding.UTF8.GetBytes(pasted.RootElement.GetProperty("settings").GetProperty(key).GetRawText());
    }

    private static Task PlayAsync(PlayedAgent agent, SensorSimulator sensor, TimeSpan length)
    {
        var isFast = sensor.Period < TimeSpan.FromSeconds(1);
        var periods = isFast ? (int)(TimeSpan.FromSeconds(1) / sensor.Period) : 1;
        return agent.PlayAsync(length, isFast ? s_betweenBursts : sensor.Period, () =>
        {
            foreach (var message in Enumerable.Range(0, periods).SelectMany(_ => sensor.Next()))
            {
                agent.Send(message.Topic, message.Payload);
            }
        });
    }
}
