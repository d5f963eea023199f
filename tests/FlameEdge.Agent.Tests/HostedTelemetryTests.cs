using FlameEdge.Agent.Configuration;
using FlameEdge.Models.Telemetry;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Agent.Tests;

/// <summary>Keys of a dataset that hold one value or a list, in .NET's configuration.</summary>
public sealed class HostedTelemetryTests
{
    [Theory]
    [InlineData("deviceLevel=1", "1", "")]
    [InlineData("deviceLevel:0=2 deviceLevel:1=1 deviceField=id", "2,1", "id")]
    [InlineData("deviceField:0=model deviceField:1=id", "", "model,id")]
    public void An_agent_reads_one_value_or_a_list(string keys, string levels, string fields)
    {
        var section = Section("Agent:telemetry:0", $"name=rooms filter=radio/+/+ fields:0=x window:samples=1 {keys}").GetSection("Agent");

        var read = new AgentConfiguration([ConfigLayer.OfConfiguration(section)], new());

        Assert.Empty(read.Problems);
        var dataset = Assert.Single(read.Settings.Telemetry.Sources);
        Assert.Equal((levels, fields), (string.Join(',', dataset.DeviceLevels), string.Join(',', dataset.DeviceFields)));
    }

    [Fact]
    public void A_program_can_bind_the_settings_itself()
    {
        var settings = new TelemetrySettings();

        Section("Rooms", "deviceLevel=2 timeUnitSeconds=60").GetSection("Rooms").Bind(settings);

        Assert.Equal((2, 60.0), (settings.DeviceLevel, settings.TimeUnitSeconds));
        Assert.Equal([2], settings.DeviceLevels);
    }

    private static IConfigurationRoot Section(string path, string keys)
    {
        var pairs = keys.Split(' ').Select(static key => key.Split('='));
        var values = pairs.ToDictionary(key => $"{path}:{key[0]}", string? (key) => key[1]);
        return new ConfigurationBuilder().AddInMemoryCollection(values).Build();
    }
}
