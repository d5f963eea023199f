using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Agent.Tests;

/// <summary>An agent's settings have the spellings and the errors of job files, wherever they come from.</summary>
public sealed class SpellingTests
{
    private const string Sensor = """
        [{ "//": "a", "name": "plugs", "filter": "plugs/+", "fields": ["power"], "format": "JSON", "mixed": "yes",
           "window": { "//": "b", "samples": "4" } }]
        """;
    private const string Monitor =
        """[{ "dataset": "plugs", "peers": "On", "silentAfter": "NEVER", "alarm": { "raiseAfter": "5 m", "checks": ["Range"] } }]""";

    public static TheoryData<string> Sources => ["file", "--set", "topic"];

    [Theory]
    [MemberData(nameof(Sources))]
    public void The_spellings_of_job_files_are_read(string source)
    {
        var (settings, faults) = Read(
            source,
            ("limits.isMetered", "yes"),
            ("limits.memoryBytes", "512MB"),
            ("telemetry", Sensor),
            ("monitors", Monitor)
        );

        Assert.Empty(faults);
        Assert.Equal((true, 512_000_000L), (settings.Limits.IsMetered, settings.Limits.MemoryBytes));
        var sensor = Assert.Single(settings.Telemetry.Sources);
        var monitor = Assert.Single(settings.Monitors.Monitors);
        Assert.Equal(("json", true, 4), (sensor.Format, sensor.Mixed, sensor.Window.Samples));
        Assert.Equal(
            (true, "never", "5m", "range"),
            (monitor.Peers, monitor.SilentAfter, monitor.Alarm.RaiseAfter, monitor.Alarm.Checks?.Single())
        );
    }

    [Theory]
    [InlineData("file", "agent.json:2:33", "agent.json:2:62")]
    [InlineData("--set", "--set monitors:1:21", "--set monitors:1:50")]
    [InlineData("topic", "config:2:33", "config:2:62")]
    public void Each_mistake_of_an_item_has_its_place_and_a_right_value(string source, string first, string second)
    {
        var (_, faults) = Read(source, ("monitors", """[{"questionsPerDay":"many","dataset":"a","peers":3}]"""));

        Assert.Equal(
            [
                $"{second}: monitors[0]: peers is '3', but must be true or false",
                $"{first}: monitors[0]: questionsPerDay is 'many', but must be a whole number from 0 to 24",
            ],
            faults
        );
    }

    [Theory]
    [InlineData("limits.isMetered", "perhaps", "'perhaps', but must be true or false")]
    [InlineData("limits.memoryBytes", "2kB", "'2kB', but must be a number of bytes from 1048576, such as 512MB or 2GiB")]
    [InlineData("limits.threads", "1.5", "'1.5', but must be a whole number from 1 to 1024")]
    public void A_wrong_value_has_the_same_error_from_each_source(string key, string value, string error) =>
        Assert.All((string[])["file", "--set", "topic"], source =>
            Assert.EndsWith($": {key} is {error}", Assert.Single(Read(source, (key, value)).Faults), StringComparison.Ordinal)
        );

    [Fact]
    public void The_configuration_of_a_host_has_only_texts_and_keys_of_any_case()
    {
        var values = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["Agent:Monitors:0:Dataset"] = "plugs",
            ["Agent:Monitors:0:Peers"] = "True",
            ["Agent:Monitors:0:Alarm:FalseAlarmsPerWeek"] = "0.5",
        };
        var section = new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection("Agent");

        var monitor = Assert.Single(new AgentConfiguration([ConfigLayer.OfConfiguration(section)], new()).Settings.Monitors.Monitors);

        Assert.Equal(("plugs", true, 0.5), (monitor.Dataset, monitor.Peers, monitor.Alarm.FalseAlarmsPerWeek));
    }

    private static (AgentSettings Settings, IReadOnlyList<string> Faults) Read(string source, params (string Key, string Value)[] values)
    {
        var members = values.Select(static one => $"\"{one.Key}\": {(one.Value[0] == '[' ? one.Value : $"\"{one.Value}\"")}");
        var json = Encoding.UTF8.GetBytes($"{{\n{string.Join(",\n", members)}\n}}");
        if (source == "topic")
        {
            var local = new AgentConfiguration([], new KindCatalog());
            var (whole, report) = TopicConfiguration.Of(local, local, new(), json);
            return (whole.Settings, [.. report.Refused.Select(static key => key.Why)]);
        }

        var layer =
            source == "file"
                ? ConfigLayer.OfJson(source, "agent.json", json)
                : ConfigLayer.OfCommandLine(values.Select(static one => (one.Key, one.Value, $"--set {one.Key}")));
        var read = new AgentConfiguration([layer], new());
        return (read.Settings, read.Faults);
    }
}
