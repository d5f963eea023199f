using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Tests;

/// <summary>Texts of the config topic, one after the other, as people correct and mistype them.</summary>
public sealed class LastGoodValuesTests : IDisposable
{
    private const string Sensors = """
        { "name": "press", "filter": "plant/press", "fields": ["x"], "window": { "samples": 16 }, "classes": ["a", "b"], "label": { "topic": "plant/label" } },
        { "name": "pump", "filter": "plant/pump", "fields": ["x"], "window": { "samples": 16 }, "classes": ["a", "b"], "label": { "topic": "plant/label" } }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("""{ "labels": { "room": "kitchen" """)]
    [InlineData("""["labels"]""")]
    [InlineData("null")]
    [InlineData("""{ "labels": { "room": "a" }, "labels": { "room": "b" } }""")]
    [InlineData("room=kitchen")]
    public void A_text_that_is_no_object_changes_nothing_and_is_reported(string broken)
    {
        var present = Take("""{ "labels": { "room": "hall" }, "limits": { "workers": 2 } }""", broken, broken);

        Assert.Equal(("hall", 2), (present.Configuration.Settings.Labels["room"], present.Configuration.Settings.Limits.Workers));
        Assert.Equal(TopicConfiguration.Whole, Assert.Single(present.Report.Refused).Key);
        Assert.Equal("hall", Take(Encoding.UTF8.GetString(present.Text.Span)).Configuration.Settings.Labels["room"]);
    }

    [Fact]
    public void A_refused_key_keeps_its_last_good_value_and_one_that_is_absent_does_not()
    {
        var present = Take(
            """{ "labels": { "room": "hall" }, "limits": { "workers": 2, "threads": 3 }, "logLevel": "debug" }""",
            """{ "labels": { "room": "kitchen" }, "limits": { "workers": "many" } }""",
            """{ "labels": { "room": "attic" }, "limits": { "workers": "few" } }"""
        );

        var settings = present.Configuration.Settings;
        Assert.Equal(
            ("attic", 2, null, LogLevel.Information),
            (settings.Labels["room"], settings.Limits.Workers, settings.Limits.Threads, settings.LogLevel)
        );
        Assert.Equal("limits.workers", Assert.Single(present.Report.Refused).Key);
        Assert.Null(
            Take("""{ "limits": { "workers": 2 } }""", "{}", """{ "limits": { "workers": "few" } }""").Configuration.Settings.Limits.Workers
        );
    }

    [Theory]
    [InlineData("""[{ "name": "pump", "filter": 7 }]""", "pump", "plant/pump")]
    [InlineData("""[{ "name": "the press", "filter": "plant/new" }]""", "press", "plant/press")]
    [InlineData("""[{ "name": "new", "filter": "plant/new" }, { "name": "pump" }]""", "press pump", "plant/press plant/pump")]
    [InlineData("""{}""", "press pump", "plant/press plant/pump")]
    [InlineData("""[]""", "", "")]
    public void A_refused_sensor_goes_on_as_it_was(string telemetry, string names, string filters)
    {
        var present = Take($$"""{ "telemetry": [{{Sensors}}] }""", $$"""{ "telemetry": {{telemetry}} }""");
        var again = Take(Encoding.UTF8.GetString(present.Text.Span));

        Assert.All([present, again], one =>
        {
            Assert.Equal(names, string.Join(' ', one.Configuration.Settings.Telemetry.Sources.Select(source => source.Name)));
            Assert.Equal(filters, string.Join(' ', one.Configuration.Settings.Telemetry.Sources.Select(source => source.Filter)));
        });
        Assert.Equal(telemetry == "[]", present.Report.Refused.Count == 0);
    }

    [Fact]
    public void An_empty_message_alone_takes_the_text_away()
    {
        var present = Take("""{ "labels": { "room": "hall" } }""", "{", "");

        Assert.Empty(present.Configuration.Settings.Labels);
        Assert.Equal((true, ""), (present.Text.IsEmpty, present.Report.Hash));
    }

    private TopicConfiguration Take(params string[] texts)
    {
        File.WriteAllText(_folder["agent.json"], "{}");
        var local = new ConfigSources { File = _folder["agent.json"], Environment = [] }.Read();
        var present = TopicConfiguration.Of(local, local, new AgentPolicy(), default);
        foreach (var text in texts)
        {
            present = TopicConfiguration.Of(local, local, new AgentPolicy(), Encoding.UTF8.GetBytes(text), present.Text);
        }

        return present;
    }
}
