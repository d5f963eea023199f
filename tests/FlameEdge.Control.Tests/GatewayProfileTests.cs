using System.Text;
using System.Text.Json;
using FlameEdge.Control.Profiles;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control;

/// <summary>The profiles of Sparkplug, Telegraf and The Things Stack: what their simulators send and their settings read.</summary>
public sealed class GatewayProfileTests
{
    // 2026-01-05, where all simulators begin.
    private const double Begin = 1_767_571_200;

    [Theory]
    [InlineData("sparkplug", 60)]
    [InlineData("telegraf", 60)]
    [InlineData("things-stack", 600)]
    public void The_pasted_settings_read_each_report_with_its_time(string name, int interval)
    {
        var settings = Pasted(name);
        var reader = new PlayedReader(settings);

        foreach (var (index, message) in Play(name, "cold room", 30).Index())
        {
            Assert.True(TopicFilter.Matches(settings.Filter, message.Topic));
            var sample = Assert.Single(reader.Read(message.Payload, message.Topic));
            Assert.Equal("cold room", sample.Device ?? new DeviceNames(settings).Of(message.Topic));
            Assert.Equal(Begin + ((index + 1) * interval), sample.TimeSeconds ?? 0, 0.001);
            Assert.InRange(sample.Fields[0][0], 2.5, 7.5);
            Assert.InRange(sample.Fields[1][0], 35, 70);
        }

        Assert.Empty(reader.Warnings);
    }

    [Fact]
    public void Telegraf_sends_a_line_with_the_host_and_nanoseconds() =>
        Assert.Matches(
            @"^climate,host=cold\\ room humidity=\d+\.\d,temperature=\d\.\d\d 1767571260000000000\n$",
            Encoding.UTF8.GetString(Play("telegraf", "cold room", 1)[0].Payload)
        );

    [Fact]
    public void A_sparkplug_node_has_names_only_in_its_births()
    {
        var messages = Play("sparkplug", "plc", 11);

        var named = messages.Index().Where(static message => message.Item.Payload.AsSpan().IndexOf("Cooling/"u8) >= 0).ToList();

        Assert.Equal([0, 10], named.Select(static message => message.Index));
        Assert.All(named, static message => Assert.Equal("spBv1.0/plant/NBIRTH/plc", message.Item.Topic));
        Assert.Equal("spBv1.0/plant/NDATA/plc", messages[1].Topic);
    }

    private static string FileOf(string name, string file) => Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", name, file);

    private static TelemetrySettings Pasted(string name)
    {
        using var pasted = JsonDocument.Parse(File.ReadAllText(FileOf(name, "profile.json")));
        var list = pasted.RootElement.GetProperty("settings").GetProperty("telemetry").GetRawText();
        return Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes(list)).Sources);
    }

    private static List<SensorMessage> Play(string name, string device, int reports)
    {
        var simulator = new SensorSimulator(SensorProfile.Read(FileOf(name, "profile.json")), device, 1, ["healthy"], 3600);
        return [.. Enumerable.Range(0, reports).SelectMany(_ => simulator.Next())];
    }
}
