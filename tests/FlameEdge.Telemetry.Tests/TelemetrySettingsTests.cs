using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Telemetry;

public sealed class TelemetrySettingsTests
{
    private const string Sound = """
        { "name": "press-1", "filter": "plant/+/vibration", "fields": ["vibration.x"], "rateHz": 512, "deviceLevel": 1, "window": { "samples": 256 },
          "bands": [0, 50, 256], "classes": ["good", "bad"], "label": { "topic": "plant/+/label" }, "reservoir": { "capacity": 10, "least": 2 } }
        """;

    [Fact]
    public void A_sound_item_is_read_and_a_wrong_one_beside_it_takes_nothing_from_it()
    {
        var reading = TelemetryReading.Read(Encoding.UTF8.GetBytes($$"""[ {{Sound}}, { "name": "X" }, 7, { "name": 3 }, {{Sound}} ]"""));

        Assert.Equal("press-1", Assert.Single(reading.Sources).Name);
        Assert.Contains(reading.Refused, refusal => refusal.Key == "telemetry[1].name");
        Assert.Contains(reading.Refused, refusal =>
            refusal.Key == "telemetry[2]" && refusal.Why.Contains("must be a mapping", StringComparison.Ordinal)
        );
        Assert.Contains(reading.Refused, refusal => refusal.Key == "telemetry[3].name");
        Assert.Contains(reading.Refused, refusal =>
            refusal.Key == "telemetry[4].name" && refusal.Why.Contains("taken", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Numbers_as_texts_comments_and_trailing_commas_are_read()
    {
        var reading = TelemetryReading.Read(
            Encoding.UTF8.GetBytes(
                "[ "
                    + Sound
                        .Replace("512", "\"512\" /* a second */", StringComparison.Ordinal)
                        .Replace("[0, 50, 256]", "[0, 50, 256,]", StringComparison.Ordinal)
                    + ", ]"
            )
        );

        Assert.Empty(reading.Refused);
        Assert.Equal(512, Assert.Single(reading.Sources).RateHz);
    }

    [Theory]
    [InlineData("b\\tad")]
    [InlineData("")]
    public void A_class_without_a_usable_name_is_refused_for_that(string name)
    {
        var text = Sound.Replace("bad", name, StringComparison.Ordinal);

        var refusal = Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{text}]")).Refused);

        Assert.Equal("telemetry[0].classes", refusal.Key);
        Assert.StartsWith("class 2 needs a name of 1 to 100 characters, without control", refusal.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_of_the_wrong_kind_is_shown() =>
        Assert.Equal(
            "deviceLevel is '1.5', but must be a whole number of at least 0",
            Assert
                .Single(
                    TelemetryReading
                        .Read(
                            Encoding.UTF8.GetBytes(
                                $"[{Sound.Replace("\"deviceLevel\": 1", "\"deviceLevel\": 1.5", StringComparison.Ordinal)}]"
                            )
                        )
                        .Refused
                )
                .Why
        );

    [Fact]
    public void Text_in_another_encoding_is_refused_with_the_remedy() =>
        Assert.Contains(
            "save the file as UTF-8",
            Assert
                .Single(
                    TelemetryReading.Read(Encoding.Latin1.GetBytes($"[{Sound.Replace("good", "kühl", StringComparison.Ordinal)}]")).Refused
                )
                .Why,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("surprise", "1", "surprise")]
    [InlineData("filter", "\"#\"", "filter")]
    [InlineData("filter", "\"+/#\"", "filter")]
    [InlineData("filter", "\"+/fleet/+/state\"", "filter")]
    [InlineData("filter", "\"+/+/+/+/event\"", "filter")]
    [InlineData("filter", "\"+/+/+/+/+/+/+\"", "filter")]
    [InlineData("fields", "[null]", "fields")]
    [InlineData("fild", "\"x\"", "fild")]
    [InlineData("topics", "{ \"vibration.x\": \"#\" }", "topics.vibration.x")]
    [InlineData("topics", "{ \"temperature\": \"home/t\" }", "topics.temperature")]
    [InlineData("topics", "{ \"vibration.x\": null }", "topics.vibration.x")]
    [InlineData("filter", "\"plant/x+/y\"", "filter")]
    [InlineData("filter", "\"plant/#/y\"", "filter")]
    [InlineData("filter", "\"$SYS/x\"", "filter")]
    [InlineData("format", "\"xml\"", "format")]
    [InlineData("format", "\"csv\"", "columns")]
    [InlineData("fields", "[]", "fields")]
    [InlineData("deviceLevel", "3", "deviceLevel")]
    [InlineData("rateHz", "0", "rateHz")]
    [InlineData("bands", "[50, 10]", "bands")]
    [InlineData("bands", "[0, 257]", "bands")]
    [InlineData("classes", "[\"one\"]", "classes")]
    [InlineData("features", "[\"mode\"]", "features")]
    [InlineData("maximumRate", "0", "maximumRate")]
    [InlineData("window", "{}", "window")]
    [InlineData("window", "{ \"samples\": 0 }", "window.samples")]
    [InlineData("window", "{ \"samples\": 99999999 }", "window.samples")]
    [InlineData("window", "{ \"seconds\": 1e300 }", "window.seconds")]
    [InlineData("window", "{ \"samples\": 8, \"step\": 9 }", "window.step")]
    [InlineData("window", "{ \"samples\": 8, \"steps\": 9 }", "window.steps")]
    [InlineData("window", "null", "window")]
    [InlineData("label", "{\"otherwise\":\"good\"}", "label")]
    [InlineData("label", "{ \"topic\": \"a/b\", \"field\": \"status\" }", "label")]
    [InlineData("label", "{ \"field\": \"\" }", "label.field")]
    [InlineData("label", "{ \"topic\": \"a/b\", \"otherwise\": \"ugly\" }", "label.otherwise")]
    [InlineData("label", "{ \"rules\": [ { \"field\": \"x\", \"class\": \"bad\" } ] }", "label.rules")]
    [InlineData(
        "label",
        "{ \"rules\": [ { \"field\": \"x\", \"class\": \"bad\", \"above\": 1, \"below\": \"NaN\" } ] }",
        "label.rules[0].below"
    )]
    [InlineData("reservoir", "{ \"capacity\": 0 }", "reservoir.capacity")]
    [InlineData("reservoir", "{ \"capacity\": 100001 }", "reservoir.capacity")]
    [InlineData("reservoir", "{ \"capacity\": 1, \"balanced\": true }", "reservoir.capacity")]
    [InlineData("reservoir", "{ \"capacity\": 5, \"least\": 6 }", "reservoir.least")]
    public void A_wrong_key_is_named(string key, string value, string named)
    {
        var item = JsonNode.Parse(Sound)!.AsObject(); // Sound, as another test shows.
        item[key] = JsonNode.Parse(value);

        var reading = TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{item.ToJsonString()}]"));

        Assert.Empty(reading.Sources);
        Assert.Contains(reading.Refused, refusal => refusal.Key == $"telemetry[0].{named}");
    }

    [Theory]
    [InlineData("label", "{ \"field\": \"power\", \"unit\": \"kW\" }", null)]
    [InlineData("label", "{ \"field\": \"power\", \"mean\": 3, \"deviation\": 1.5 }", null)]
    [InlineData("label", "{ \"fields\": [\"power\", \"temperature\"], \"units\": [\"kW\", \"°C\"] }", null)]
    [InlineData("ahead", "\"15m\"", null)]
    [InlineData("lags", "[\"10s\", \"1m\"]", null)]
    [InlineData("label", "{ \"field\": \"power\", \"topic\": \"a/b\" }", "label")]
    [InlineData("label", "{ \"field\": \"power\", \"fields\": [\"speed\"] }", "label.fields")]
    [InlineData("label", "{ \"fields\": [\"a\", \"b\", \"c\", \"d\", \"e\", \"f\", \"g\", \"h\", \"i\"] }", "label.fields")]
    [InlineData("label", "{ \"fields\": [\"power\", null] }", "label.fields")]
    [InlineData("label", "{ \"field\": \"power\", \"unit\": \"kilowatts per hour\" }", "label.unit")]
    [InlineData("label", "{ \"fields\": [\"power\"], \"units\": [\"kW\", \"W\"] }", "label.units")]
    [InlineData("label", "{ \"field\": \"power\", \"mean\": 3 }", "label.mean")]
    [InlineData("label", "{ \"field\": \"power\", \"mean\": 3, \"deviation\": 0 }", "label.deviation")]
    [InlineData("label", "{ \"field\": \"speed\" }", "fields")]
    [InlineData("reservoir", "{ \"balanced\": true }", "reservoir.balanced")]
    [InlineData("ahead", "\"soon\"", "ahead")]
    [InlineData("ahead", "\"1s\"", "ahead")]
    [InlineData("ahead", "\"12h\"", "ahead")]
    [InlineData("lags", "[\"12h\"]", "lags")]
    [InlineData("lags", "[\"12\"]", "lags")]
    [InlineData("classes", "[\"on\", \"off\"]", "ahead")]
    public void A_label_without_classes_is_a_measured_value(string key, string value, string? refused)
    {
        var item = JsonNode
            .Parse(
                """{ "name": "oven", "filter": "plant/oven", "fields": ["speed"], "rateHz": 1, "window": { "samples": 10 }, "label": { "field": "power" } }"""
            )!
            .AsObject(); // It is an object.
        item["ahead"] = refused == "fields" ? null : "1m";
        item[key] = JsonNode.Parse(value);

        var reading = TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{item.ToJsonString()}]"));

        Assert.Equal(refused is null ? [] : [$"telemetry[0].{refused}"], reading.Refused.Select(static refusal => refusal.Key));
        Assert.All(reading.Sources, static source => Assert.True(source.LearnsNumbers));
    }

    [Fact]
    public void What_waits_for_a_later_value_must_fit_the_memory()
    {
        var wide =
            $"[{{ \"name\": \"oven\", \"filter\": \"a\", \"fields\": ["
            + $"{string.Join(',', Enumerable.Range(0, 64).Select(static field => $"\"f{field}\""))}], \"rateHz\": 1000, \"window\": {{ "
            + $"\"samples\": 1000 }}, \"bands\": [{string.Join(',', Enumerable.Range(0, 20))}], \"label\": {{ \"field\": \"power\" "
            + $"}}, \"ahead\": \"1h\" }}]";

        Assert.Contains(
            "more than 16 MB",
            Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes(wide)).Refused).Why,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("plant/+/x", true)]
    [InlineData("+/temperature", true)]
    [InlineData("+/sensors/#", true)]
    [InlineData("+/+/+/temperature", true)]
    [InlineData("+/+/+/state", false)]
    [InlineData("+/data/#", false)]
    [InlineData("+/+/#", false)]
    public void A_filter_may_begin_with_a_plus_where_it_brings_nothing_of_ours(string filter, bool isFit) =>
        Assert.Equal(isFit, TopicFilter.Problem(filter) is null);

    [Theory]
    [InlineData("{ \"x\": \"a/x\", \"y\": \"a/y\" }", "", true)]
    [InlineData("{ \"x\": \"a/x\" }", "", false)]
    [InlineData("{ \"x\": \"a/x\" }", "a/rest", true)]
    public void Fields_share_a_topic_or_have_their_own(string topics, string filter, bool isFit)
    {
        var item = JsonNode.Parse(Sound)!.AsObject(); // Sound, as another test shows.
        (item["fields"], item["topics"], item["filter"]) = (new JsonArray("x", "y"), JsonNode.Parse(topics), filter);

        var reading = TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{item.ToJsonString()}]"));

        Assert.Equal(isFit ? [] : ["telemetry[0].filter"], reading.Refused.Select(refusal => refusal.Key));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("[")]
    [InlineData("null")]
    public void A_text_that_is_no_list_is_refused(string text) =>
        Assert.Equal("telemetry", Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes(text)).Refused).Key);

    [Fact]
    public void The_sample_is_sound() =>
        Assert.Empty(
            TelemetryReading
                .Read(File.ReadAllBytes(Path.Combine(SharedData.RepositoryRoot, "samples", "telemetry-to-model", "telemetry.json")))
                .Refused
        );

    [Fact]
    public void The_manuals_example_is_sound()
    {
        var manual = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "telemetry.md"));

        using var configuration = JsonDocument.Parse(manual.Split("<!-- configuration -->")[1].Split("```json")[1].Split("```")[0]);
        var reading = TelemetryReading.Read(Encoding.UTF8.GetBytes(configuration.RootElement.GetProperty("telemetry").GetRawText()));

        Assert.Equal((1, 0), (reading.Sources.Count, reading.Refused.Count));
    }

    [Theory]
    [InlineData("a/+/c", "a/b/c", true)]
    [InlineData("a/+/c", "a/b/d", false)]
    [InlineData("a/+", "a/b/c", false)]
    [InlineData("a/#", "a/b/c", true)]
    [InlineData("a/b/c", "a/b", false)]
    [InlineData("a/#", "a", true)]
    [InlineData("a/+", "a", false)]
    [InlineData("a/+", "a/", true)]
    [InlineData("a/+/c", "a//c", true)]
    [InlineData("a/b", "a/b/", false)]
    [InlineData("a/b", "a/bc", false)]
    public void A_filter_matches_as_a_brokers_does(string filter, string topic, bool matches) =>
        Assert.Equal(matches, TopicFilter.Matches(filter, topic));
}
