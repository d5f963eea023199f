using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Devices named by topics and by messages.</summary>
public sealed class DeviceNamingTests
{
    [Theory]
    [InlineData("\"deviceField\":\"info.serial\"", "A7")]
    [InlineData("\"deviceField\":[\"info.serial\",\"port\"]", "A7/2")]
    [InlineData("\"deviceField\":\"port\",\"deviceLevel\":[\"2\",1]", "line/north/2")]
    public void A_name_is_the_levels_and_then_the_fields(string keys, string name)
    {
        var reader = PlayedReader.Of($$""" "filter":"site/+/+", "fields":["x"], {{keys}} """);

        Assert.Equal([$"{name}: 5"], reader.Show("""{"x":5,"port":2,"info":{"serial":" A7"}}""", "site/north/line"));
        Assert.Empty(reader.Read("""{"x":null,"port":2,"info":{"serial":"A7"}}""", "site/north/line"));
        Assert.Equal(name, Assert.Single(reader.Last.WithoutSamples).Device);
    }

    [Theory]
    [InlineData("K\u00FChl", "Ku\u0308hl")]
    [InlineData("Ku\u0308hl", "K\u00FChl")]
    public void Accents_may_come_in_either_unicode_form(string written, string sent)
    {
        var keys = $$""" "filter":"a/+", "deviceLevel":1, "deviceField":"{{written}}", "fields":["t.{{written}}"] """;
        string[] expected = ["K\u00FChl/K\u00FChl: 4"];

        Assert.Equal(expected, PlayedReader.Of(keys).Show($$"""{"t":{"{{sent}}":4},"{{sent}}":"{{sent}}"}""", $"a/{sent}"));
        Assert.Equal(expected, PlayedReader.Of(keys).Show($$"""{"t":[{"n":"{{sent}}","v":4}],"{{sent}}":"{{sent}}"}""", $"a/{sent}"));
        Assert.Equal(expected, PlayedReader.Of($"{keys},\"format\":\"influx\"").Show($"t,{sent}={sent} {sent}=4", $"a/{sent}"));
    }

    [Fact]
    public void One_message_may_hold_several_devices()
    {
        var json = PlayedReader.Of(""" "fields":["x"], "deviceField":"mac" """);
        var csv = PlayedReader.Of(""" "fields":["x"], "deviceField":"mac", "format":"csv", "columns":["mac","x"] """);

        Assert.Equal(["aa: 1", "bb: 2"], json.Show("""[{"mac":"aa","x":1},{"mac":"bb","x":2}]"""));
        Assert.Equal(["aa: 1,3", "bb: 2"], csv.Show("aa,1\naa,3\n\"bb\",2"));
    }

    [Theory]
    [InlineData("""{"x":1,"Mac":"aa"}""", "did you mean 'Mac'?")]
    [InlineData("""{"x":1,"mac":""}""", "cannot name a device")]
    [InlineData("""{"x":1,"mac":"a\nb"}""", "cannot name a device")]
    [InlineData("""{"x":1,"mac":{"a":1}}""", "no field 'mac'")]
    public void A_message_without_its_device_is_dropped(string payload, string why)
    {
        var reader = PlayedReader.Of(""" "fields":["x"], "deviceField":"mac" """);

        Assert.Empty(reader.Read(payload));
        Assert.Contains(why, reader.Fault.Why, StringComparison.Ordinal);
        Assert.Empty(reader.Last.WithoutSamples);
    }

    [Fact]
    public void Two_topics_of_one_device_get_one_warning_with_the_levels_that_differ()
    {
        var reader = PlayedReader.Of(""" "filter":"farm/+/+/+", "deviceLevel":2, "fields":["x","y"] """);

        reader.Read("""{"x":1}""", "farm/east/silo/a");
        reader.Read("""{"y":1}""", "farm/east/silo/b");
        reader.Read("""{"x":1}""", "farm/west/barn/a");
        reader.Read("""{"z":1}""", "farm/west/silo/a");
        Assert.Empty(reader.Warnings);

        reader.Read("""{"x":1}""", "farm/west/silo/a");
        reader.Read("""{"x":1}""", "farm/east/barn/a");
        var warning = Assert.Single(reader.Warnings);
        Assert.Contains("'farm/east/silo/a' and 'farm/west/silo/a' count as one device", warning, StringComparison.Ordinal);
        Assert.EndsWith("'deviceLevel' to [1, 2]", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("4 9 4 9 4", 1)]
    [InlineData("1 2 3 4 5", 0)]
    [InlineData("4 4 4 4 4", 0)]
    public void Ids_that_take_turns_on_one_topic_suggest_the_key(string ids, int warnings)
    {
        var reader = PlayedReader.Of(""" "fields":["x"] """);

        Array.ForEach(ids.Split(' '), id => reader.Read($$"""{"id":{{id}},"x":1}"""));

        Assert.Equal(warnings, reader.Warnings.Count(static text => text.Contains("'deviceField' to \"id\"", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("\"deviceLevel\":[0,2]", "deviceLevel")]
    [InlineData("\"deviceLevel\":[1,1]", "deviceLevel")]
    [InlineData("\"deviceLevel\":[[1]]", "deviceLevel")]
    [InlineData("\"deviceField\":\"\"", "deviceField")]
    [InlineData("\"deviceField\":[\"id\",null]", "deviceField")]
    [InlineData("\"deviceField\":7", "deviceField")]
    [InlineData("\"deviceField\":\"id\",\"topics\":{\"x\":\"a/x\"}", "deviceField")]
    [InlineData("\"deviceField\":\"id\",\"format\":\"csv\",\"columns\":[\"x\"]", "deviceField")]
    [InlineData("\"deviceLevels\":[1]", "deviceLevels")]
    [InlineData("\"counters\":[null]", "counters")]
    public void A_wrong_key_is_named(string keys, string key) =>
        Assert.Contains($"telemetry[0].{key}", PlayedReader.SettingsOf($"\"fields\":[\"x\"],{keys}").Refused.Select(static one => one.Key));

    [Fact]
    public void The_single_level_of_programs_is_the_same_setting()
    {
        var read = PlayedReader.SettingsOf(""" "fields":["x"], "deviceLevel":"1" """).Sources[0];
        var written = JsonSerializer.Serialize(new() { DeviceLevel = 3 }, TelemetryJson.Default.TelemetrySettings);

        Assert.Equal((1, true), (read.DeviceLevel, read.HasDevices));
        Assert.Contains("\"deviceLevel\":3,", written, StringComparison.Ordinal);
        Assert.Equal("c", new DeviceNames(new() { DeviceLevel = 2 }).Of("a/b/c"));
        Assert.Equal("c/a", new DeviceNames(new() { DeviceLevels = [2, 0] }).Of("a/b/c"));
    }
}
