using System.Text.Json.Nodes;
using FlameEdge.Cli.Alarms;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Alarms;

/// <summary>The formats and the period of <c>alarms</c>.</summary>
public sealed class JournalLinesTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("=1+1", "'=1+1")]
    [InlineData("+49", "'+49")]
    [InlineData("-5 bar", "'-5 bar")]
    [InlineData("@anna", "'@anna")]
    [InlineData(" =1", "\" '=1\"")]
    [InlineData("a;=1", "\"a;'=1\"")]
    [InlineData("hot, \"E4\"\n-ok", "\"hot, \"\"E4\"\"\n'-ok\"")]
    public void A_name_and_a_note_stay_text_in_each_format(string text, string cell)
    {
        JournalReading[] readings =
        [
            new(
                "gw",
                [
                    new("note", text)
                    {
                        Time = s_noon,
                        Dataset = "cnc",
                        Device = "x",
                        Name = text,
                    },
                ]
            ),
        ];

        Assert.Equal($"2026-03-01T12:00:00Z,gw,cnc,{cell},note,,,,,,{cell}", JournalLines.Csv(readings).Last());
        Assert.Equal(text, $"{JsonNode.Parse(string.Concat(JournalLines.Json(readings)))?["entries"]?[0]?["text"]}");
        Assert.EndsWith(text.Replace('\n', '·'), JournalLines.Table(readings).Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_person_has_a_column_after_the_others_and_stays_text()
    {
        JournalReading[] readings = [new("gw", [new("note", "oil") { Time = s_noon, By = "=Anna" }])];

        Assert.Equal(
            ["time,agent,dataset,device,event,kind,severity,reason,since,until,text,by", "2026-03-01T12:00:00Z,gw,,,note,,,,,,oil,'=Anna"],
            JournalLines.Csv(readings)
        );
        Assert.Equal("=Anna", $"{JsonNode.Parse(string.Concat(JournalLines.Json(readings)))?["entries"]?[0]?["by"]}");
        Assert.EndsWith("note   =Anna  oil", JournalLines.Table(readings).Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Agents_are_merged_by_time_and_missing_ones_are_named()
    {
        JournalReading[] readings =
        [
            new(
                "a",
                [new("note", "4") { Time = s_noon.AddHours(2) }, new("note", "2") { Time = s_noon }, new("note", "1") { Time = s_noon }]
            ),
            new("b", [new("note", "3") { Time = s_noon.AddHours(1) }]) { Problem = "is lost" },
        ];

        var json = JsonNode.Parse(string.Concat(JournalLines.Json(readings)));

        Assert.Equal(["a1", "a2", "b3", "a4"], json?["entries"]?.AsArray().Select(static entry => $"{entry?["agent"]}{entry?["text"]}"));
        Assert.Equal("""[{"agent":"b","why":"is lost"}]""", json?["missing"]?.ToJsonString());
    }

    [Fact]
    public void The_entries_of_an_incident_count_once()
    {
        JournalReading[] readings = [new("gw", [Of("b", "new", 3), Of("a", "closed", 2), Of("a", "taken", 1), Of("a", "new", 0)])];

        var incidents = JsonNode.Parse(string.Concat(JournalLines.Json(readings)))?["incidents"]?.AsArray();

        Assert.Equal(
            ["a 3 2026-03-01T14:00:00Z", "b 1 "],
            incidents?.Select(static one => $"{one?["device"]} {one?["entries"]} {one?["to"]}")
        );
        Assert.Equal("incidents: 2  open: 1", JournalLines.Table(readings).Last());

        static FlameEdge.Live.Journal.JournalEntry Of(string device, string state, int hours) =>
            new("note", "x")
            {
                Time = s_noon.AddHours(hours),
                Device = device,
                IncidentId = "i1",
                IncidentState = state,
            };
    }

    [Theory]
    [InlineData("400d", 9600)]
    [InlineData("2026-02-28T06:00+01:00", 31)]
    public void A_period_is_a_length_or_a_time(string text, int hours) =>
        Assert.Equal(s_noon.AddHours(-hours), JournalPeriod.Read(text, new TestClock(s_noon)));

    [Theory]
    [InlineData("401d")]
    [InlineData("2026-03-05")]
    [InlineData("01/02/2026")]
    public void Another_period_is_refused(string text) =>
        Assert.Contains(
            text,
            Assert.Throws<TopologyException>(() => JournalPeriod.Read(text, new TestClock(s_noon))).Message,
            StringComparison.Ordinal
        );
}
