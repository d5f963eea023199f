using System.Text;
using System.Text.Json;
using FlameEdge.Live.Settings;

namespace FlameEdge.Tests.Live.Settings;

/// <summary>The section <c>monitors</c>: one wrong item takes nothing from the others.</summary>
public sealed class MonitorReadingTests
{
    [Fact]
    public void A_dataset_is_enough()
    {
        var reading = Read("""[{ "dataset": "presses" }]""");

        Assert.Empty(reading.Refused);
        Assert.Equal(
            ("presses", null, "30s", "60s", 1.0),
            (
                reading.Monitors[0].Dataset,
                reading.Monitors[0].SilentAfter,
                reading.Monitors[0].Alarm.RaiseAfter,
                reading.Monitors[0].Alarm.ClearAfter,
                reading.Monitors[0].Alarm.FalseAlarmsPerWeek
            )
        );
    }

    [Theory]
    [InlineData("""{ "dataset": "presses" }""", "monitors", "it must be a list")]
    [InlineData("""[{ }]""", "monitors[0].dataset", "name a dataset")]
    [InlineData("""[{ "dataset": "presses", "silentafter": "5s" }]""", "monitors[0].silentafter", "did you mean 'silentAfter'?")]
    [InlineData(
        """[{ "dataset": "presses", "silentAfter": "soon" }]""",
        "monitors[0].silentAfter",
        "silentAfter is 'soon', but must be a time such as 500ms, 60s, 2m or 1h, or never"
    )]
    [InlineData("""[{ "dataset": "presses", "alarm": { "raiseAfter": "never" } }]""", "monitors[0].alarm.raiseAfter", "must be a time")]
    [InlineData(
        """[{ "dataset": "presses", "alarm": { "falseAlarmsPerWeek": 9 } }]""",
        "monitors[0].alarm.falseAlarmsPerWeek",
        "from 0.05 to 5"
    )]
    [InlineData(
        """[{ "dataset": "presses", "alarm": { "classes": [""] } }]""",
        "monitors[0].alarm.classes",
        "must be a class of the model"
    )]
    [InlineData("""[{ "dataset": "presses", "model": "machines.h5" }]""", "monitors[0].model", "'machines.h5', but must be a job")]
    [InlineData("""[{ "dataset": "presses", "discovery": "hass/#" }]""", "monitors[0].discovery", "such as homeassistant")]
    [InlineData("""[{ "dataset": "presses", "discoveryId": "Hall 1" }]""", "monitors[0].discoveryId", "a name like an agent's")]
    [InlineData("""[{ "dataset": "presses", "silentAfter": 300 }]""", "monitors[0].silentAfter", "write \"300s\"")]
    [InlineData("""[{ "dataset": "presses", "alarm": { "raiseAfter": 1.5 } }]""", "monitors[0].alarm.raiseAfter", "write \"1.5s\"")]
    [InlineData("""[{ "dataset": "presses", "alarm": { "clearAfter": "90" } }]""", "monitors[0].alarm.clearAfter", "write \"90s\"")]
    [InlineData("""[{ "dataset": "presses", "alarm": { "acceptAfter": true } }]""", "monitors[0].alarm.acceptAfter", "must be a time")]
    [InlineData("""[{ "dataset": "presses", "alarm": 3 }]""", "monitors[0].alarm", "must be a mapping")]
    [InlineData("""[{ "dataset": "presses" }, { "dataset": "presses" }]""", "monitors[1].dataset", "has a monitor already")]
    [InlineData("""[{ "dataset": "presses", "questionsPerDay": 100 }]""", "monitors[0].questionsPerDay", "from 0 to 24")]
    [InlineData("""[null]""", "monitors[0]", "must be a mapping")]
    [InlineData("[", "monitors", "")]
    public void What_cannot_be_is_refused_with_its_key_and_what_would_be_right(string json, string key, string why)
    {
        var refused = Assert.Single(Read(json).Refused);

        Assert.Equal(key, refused.Key);
        Assert.Contains(why, refused.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_monitor_of_an_unknown_dataset_is_refused_by_itself()
    {
        var reading = Read("""[{ "dataset": "presses" }, { "dataset": "pumbs" }]""").For(["presses", "pumps"]);

        Assert.Equal(["presses"], reading.Monitors.Select(monitor => monitor.Dataset));
        Assert.Equal(
            ("monitors[1].dataset", "the section telemetry has no dataset 'pumbs'; did you mean 'pumps'?"),
            (reading.Refused[0].Key, reading.Refused[0].Why)
        );
    }

    [Fact]
    public void The_reader_knows_each_key_of_the_public_settings_of_a_monitor()
    {
        var written = JsonSerializer.SerializeToElement(
            new MonitorSettings
            {
                FirstSilentAfter = "1m",
                Limits = [],
                Shown = [],
                Devices = [],
            },
            JsonSerializerOptions.Web
        );

        Assert.Equal(
            written.EnumerateObject().Select(static key => key.Name).Order(StringComparer.Ordinal),
            MonitorKeys.All.Order(StringComparer.Ordinal)
        );
    }

    private static MonitorReading Read(string json) => MonitorReading.Read(Encoding.UTF8.GetBytes(json));
}
