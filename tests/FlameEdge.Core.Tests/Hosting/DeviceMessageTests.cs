using FlameEdge.Channels;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>Telemetry as ordinary devices send it, from messages to rows.</summary>
public sealed class DeviceMessageTests
{
    private readonly TestFeed _feed = new();
    private readonly MemoryStateStore _state = new();
    private readonly List<string> _told = [];

    [Fact]
    public async Task A_message_may_hold_its_own_label()
    {
        var settings = Settings("temp");
        settings.Label = new() { Field = "state" };
        await using var collector = await StartAsync(settings);
        Send("hall/a", """{"temp":1,"state":"cold"}""", """{"temp":1,"state":"cold"}""", """{"temp":5,"state":"cold"}""");
        Send(
            "hall/a",
            """{"temp":9,"state":" Hot "}""",
            """{"temp":9,"state":"HOT"}""",
            """{"temp":7,"state":"hott"}""",
            """{"temp":7}""",
            """{"temp":7,"state":null}"""
        );
        var status = await collector.UntilAsync(status => status.Messages == 8);

        Assert.Equal([("cold", 1), ("hot", 1)], status.RowsByClass.Select(rows => (rows.Key, rows.Value)).Order());
        Assert.Equal(
            [("class changed", 1), ("no label state", 1), ("unknown label state", 1)],
            status.DroppedByField.Select(drop => (drop.Key, (int)drop.Value)).Order()
        );
        await FeaturesAsync(collector, 1f, 9f);
        Assert.Contains(
            "'hott' on hall/a is none of the classes cold, hot (did you mean 'hot'?)",
            Assert.Single(_told, text => text.Contains("hott", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        Assert.Single(_told, text => text.Contains("counts as the class 'hot'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Labels_on_a_topic_are_trimmed_and_lose_their_quotes()
    {
        var settings = Settings("temp");
        settings.Label = new() { Topic = "label" };
        await using var collector = await StartAsync(settings);
        Send("label", "\"hot\"\n");
        Send("hall/a", """{"temp":1}{"temp":3}""");
        var status = await collector.UntilAsync(status => status.Rows == 1);

        Assert.Equal(1, status.RowsByClass["hot"]);
        Assert.Empty(_told);
    }

    [Fact]
    public async Task Fields_with_topics_of_their_own_make_samples_of_the_latest_values()
    {
        var settings = Settings("temperature", "humidity", "door");
        settings.Filter = string.Empty;
        settings.DeviceLevel = 1;
        settings.Window.Samples = 1;
        settings.Topics = new()
        {
            ["temperature"] = "home/+/temperature",
            ["humidity"] = "home/+/humidity",
            ["door"] = "home/+/door",
        };
        await using var collector = await StartAsync(settings);
        Send("home/kitchen/door", "OFF");
        Send("home/kitchen/temperature", "21.5");
        Send("home/bath/temperature", "24");
        Send("home/kitchen/humidity", """{"humidity":"40"}""");

        // The door has not moved since: the next temperature takes the last values with it.
        Send("home/kitchen/temperature", "22", "23");
        await collector.UntilAsync(status => status.Messages == 6);

        await FeaturesAsync(collector, 21.5f, 40, 0, 22, 40, 0);
    }

    [Fact]
    public async Task A_topic_of_its_own_stands_beside_samples()
    {
        var settings = Settings("sound", "load");
        settings.Topics["load"] = "hall/load";
        settings.Filter = "hall/sound";
        await using var collector = await StartAsync(settings);
        Send("hall/load", "3");
        Send("hall/sound", """{"sound":[1,2]}""");
        Send("hall/load", "8");
        Send("hall/sound", """{"sound":[4,5]}""");
        await collector.UntilAsync(status => status.Rows == 2);

        await FeaturesAsync(collector, 1.5f, 3, 4.5f, 8);
    }

    [Theory]
    [InlineData("current", null, 3, true)]
    [InlineData("current", 50.0, 3, false)]
    [InlineData("current.0", null, 1, false)]
    public async Task Three_values_are_samples_or_phases_and_a_warning_names_the_choice(
        string field,
        double? rateHz,
        int rows,
        bool isWarned
    )
    {
        var settings = Settings(field);
        settings.RateHz = rateHz;
        await using var collector = await StartAsync(settings);
        Send("hall/a", """{"current":[1,2,3]}""", """{"current":[4,5,6]}""");
        await collector.UntilAsync(status => status.Messages == 2);

        Assert.Equal(rows, Assert.Single(await collector.StatusAsync(TestContext.Current.CancellationToken)).Rows);
        Assert.Equal(
            isWarned,
            _told.Exists(text => text.Contains("name 'current.0', 'current.1' and 'current.2' in 'fields'", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Null_in_one_field_leaves_the_others()
    {
        await using var collector = await StartAsync(Settings("temp", "hum"));
        Send("hall/a", """{"temp":2,"hum":null}""", """{"temp":4,"hum":50}""", """{"temp":6,"hum":null}""", """{"temp":8,"hum":null}""");
        await collector.UntilAsync(status => status.Rows == 2);

        // Standardized, a missing value is the mean, 0. Without, a row that lacks one is left out, as a dropped message was.
        var standardized = await collector.LoadAsync(
            new()
            {
                Id = new("room"),
                Standardize = new() { Kind = "local" },
            },
            TimeSpan.Zero,
            TestContext.Current.CancellationToken
        );
        Assert.Equal([-1f, 0, 1, 0], standardized.Features.ToArray());
        await FeaturesAsync(collector, 3f, 50);
        Assert.Contains(_told, text => text.Contains("field 'hum' has had no value", StringComparison.Ordinal));
        Assert.Contains(_told, text => text.Contains("1 of 2 rows lack a value", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Retained_readings_count_once_over_reconnects_and_restarts()
    {
        await using (var collector = await StartAsync(Settings("temp")))
        {
            Repeat("hall/a", "hall/b", "hall/c", "hall/d");
            Repeat("hall/a", "hall/b", "hall/c", "hall/d");
            await collector.UntilAsync(status => status.Rows == 2);
        }

        await using var again = await StartAsync(Settings("temp"));
        Repeat("hall/a", "hall/b", "hall/c", "hall/d");
        Send("hall/a", """{"temp":1}""", """{"temp":1}""");
        var status = await again.UntilAsync(status => status.Messages == 2);

        Assert.Equal(3, status.Rows);
    }

    [Fact]
    public async Task What_is_dropped_is_counted_by_field_and_explained_once()
    {
        await using var collector = await StartAsync(Settings("temp", "hum"));
        Send("hall/a", [.. Enumerable.Repeat("""{"Temp":21}""", 20)]);
        Send("hall/a", """{"hum":"wet"}""");
        var status = await collector.UntilAsync(status => status.Messages == 21);

        Assert.Equal(
            (21, 20, 1),
            (status.Dropped["malformed"], status.DroppedByField["malformed temp"], status.DroppedByField["malformed hum"])
        );
        Assert.Equal(3, _told.Count);
        Assert.Contains("all messages are dropped", _told[1], StringComparison.Ordinal);
        Assert.Contains("no field 'temp' (did you mean 'Temp'?)", _told[0], StringComparison.Ordinal);
        Assert.Contains("""field 'hum' holds '"wet"'""", _told[2], StringComparison.Ordinal);
    }

    private static TelemetrySettings Settings(params string[] fields) =>
        new()
        {
            Name = "room",
            Filter = "hall/+",
            Fields = [.. fields],
            Window = new() { Samples = 2 },
            Features = ["mean"],
            Classes = ["cold", "hot"],
            Label = new()
            {
                Rules =
                [
                    new()
                    {
                        Field = fields[0],
                        Above = 1000,
                        Class = "hot",
                    },
                ],
                Otherwise = "cold",
            },
        };

    private async Task<TelemetryCollector> StartAsync(TelemetrySettings settings)
    {
        var collector = new TelemetryCollector(_feed, _state, new FakeTimeProvider(), _told.Add);
        await collector.ApplyAsync([settings], TestContext.Current.CancellationToken);
        return collector;
    }

    private void Send(string topic, params string[] payloads) => Array.ForEach(payloads, payload => _feed.Publish(topic, payload));

    /// <summary>As a broker does after each subscription.</summary>
    private void Repeat(params string[] topics) =>
        Array.ForEach(topics, topic => _feed.Publish(new(topic, """{"temp":"7"}"""u8.ToArray()) { IsRetained = true }));

    private static async Task FeaturesAsync(TelemetryCollector collector, params float[] expected)
    {
        var rows = await collector.LoadAsync(new() { Id = new("room") }, TimeSpan.Zero, TestContext.Current.CancellationToken);
        Assert.Equal(expected, rows.Features.ToArray());
    }
}
