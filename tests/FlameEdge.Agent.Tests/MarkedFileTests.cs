using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Reading;
using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

/// <summary>
/// Notepad and PowerShell save JSON with a byte-order mark, some as UTF-16: every file that people edit is read with one.
/// </summary>
public sealed class MarkedFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void Every_file_is_read_as_without_the_mark(string encoding)
    {
        const string Telemetry =
            """[ { "name": "lathe", "filter": "hall/lathe/spindle", "fields": ["kühlung"],"""
            + """ "window": { "samples": 4 }, "classes": ["an", "aus"], "label": { "topic": "hall/lathe/state" } } ]""";

        Assert.Equal("kühlung", Assert.Single(TelemetryFile.Read(Save(encoding, Telemetry))).Fields[0]);
        Assert.Equal(["trainer"], AgentPolicy.Read(Save(encoding, """{ "programs": ["trainer"] }""")).Programs);
        Assert.Equal(7, BrokerProfile.Read(Save(encoding, """{ "protocol": "auto", "window": 7 }""")).Window);
        Assert.Equal("esp32", SensorProfile.Read(Save(encoding, Profile("esp32"))).Name);
        Assert.Equal("raspberry-pi-5", FirmwareProfile.Read(Save(encoding, Profile("raspberry-pi-5"))).Name);
        Assert.Equal(
            "saw-3",
            new ConfigSources
            {
                File = Save(encoding, """{ "name": "saw-3" }"""),
                Environment = [],
                CommandLine = [],
            }
                .Read()
                .Settings.Name
        );
    }

    [Fact]
    public void Comments_and_commas_at_an_end_and_numbers_in_other_forms_are_read()
    {
        Assert.Equal(7, BrokerProfile.Read(Save("utf-8", """{ "window": 7.0, /* measured */ "maximumPacketBytes": "2048", }""")).Window);
        Assert.Equal(
            532480,
            SensorProfile
                .Read(Save("utf-8", Profile("esp32").Replace("532480,", "532480.0, // 520 KB", StringComparison.Ordinal)))
                .MemoryBytes
        );
        Assert.Equal(2, AgentPolicy.Read(Save("utf-8", """{ "most": { "threads": "2" }, }""")).Most.Threads);
        Assert.Equal(
            4,
            Assert
                .Single(
                    TelemetryFile.Read(
                        Save(
                            "utf-8",
                            """[ { "name": "lathe", "filter": "hall/lathe", "fields": ["x"], "window": { "samples": 4.0 },"""
                                + """ "classes": ["on", "off"], "label": { "topic": "hall/state" } }, ]"""
                        )
                    )
                )
                .Window.Samples
        );
    }

    [Fact]
    public void A_file_without_a_key_has_its_default()
    {
        Assert.Equal("auto", BrokerProfile.Read(Save("utf-8", """{ "window": 7 }""")).Protocol);
        Assert.Equal(new(), AgentPolicy.Read(Save("utf-8", """{ "programs": ["trainer"] }""")).Most);
    }

    [Theory]
    [InlineData("\"window\": 7,", "\"window\": 7.5,", "'window' is 7.5, which is of the wrong kind; write one with")]
    [InlineData("\"window\": 7,", "\"window\": NaN,", "line 2: malformed JSON: 'N' is an invalid start of a value")]
    [InlineData("\"auto\"", "null", "'protocol' is null, but must have a value")]
    public void A_wrong_value_is_named_and_no_type_of_the_program(string sound, string wrong, string message)
    {
        const string Text = "{\n\"window\": 7,\n\"protocol\": \"auto\" }";

        var error = Assert.Throws<StateException>(() =>
            BrokerProfile.Read(Save("utf-8", Text.Replace(sound, wrong, StringComparison.Ordinal)))
        );

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("System", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_key_is_named()
    {
        var error = Assert.Throws<TopologyException>(() => SensorProfile.Read(Save("utf-8", """{ "kind": "sensor", "name": "esp32" }""")));

        Assert.Contains("not a firmware profile: it lacks 'hardware', 'telemetry'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_telemetry_file_in_another_encoding_is_refused_with_the_remedy()
    {
        File.WriteAllBytes(
            _folder["ansi.json"],
            Encoding.Latin1.GetBytes("{ \"telemetry\": [\n { \"name\": \"lathe\", \"classes\": [\"kühl\", \"heiß\"] } ] }")
        );

        var error = Assert.Throws<TopologyException>(() => TelemetryFile.Read(_folder["ansi.json"]));

        Assert.Contains("save the file as UTF-8", error.Message, StringComparison.Ordinal);
    }

    private static string Profile(string name) =>
        File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", name, "profile.json"));

    private string Save(string encoding, string text)
    {
        File.WriteAllText(_folder["saved.json"], text, Encoding.GetEncoding(encoding));
        Assert.True(File.ReadAllBytes(_folder["saved.json"])[0] >= 0xEF); // The mark is there.
        return _folder["saved.json"];
    }
}
