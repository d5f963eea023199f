using System.Text.Json;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Times whose unit the settings do not name.</summary>
public sealed class TimeUnitTests
{
    private const string Timed = """ "fields":["x"], "timeField":"at" """;

    [Theory]
    [InlineData("1800000000.25", 1800000000.25)]
    [InlineData("1800000000250", 1800000000.25)]
    [InlineData("1800000000250000", 1800000000.25)]
    [InlineData("1800000000250000000", 1800000000.25)]
    [InlineData("946684800", 946684800)]
    [InlineData("86400000", 86400)]
    [InlineData("4000000000", 4000000)]
    public void The_unit_follows_from_the_size(string time, double seconds)
    {
        string[] expected = [$"@{seconds}: 1"];

        Assert.Equal(expected, PlayedReader.Of(Timed).Show($$"""{"at":{{time}},"x":1}"""));
        Assert.Equal(expected, PlayedReader.Of(Timed).Show($$"""{"at":"{{time}}","x":1}"""));
        Assert.Equal(expected, PlayedReader.Of($$"""{{Timed}}, "format":"csv", "columns":["at","x"]""").Show($"{time},1"));
    }

    [Fact]
    public void A_unit_that_is_given_counts_even_if_it_is_the_default()
    {
        const string Message = """{"at":1800000000,"x":1}""";

        Assert.Equal(["@1800000: 1"], PlayedReader.Of($"{Timed}, \"timeUnitSeconds\":0.001").Show(Message));
        Assert.Equal(
            ["@1800000: 1"],
            new PlayedReader(
                new()
                {
                    Fields = ["x"],
                    TimeField = "at",
                    TimeUnitSeconds = 0.001,
                }
            ).Show(Message)
        );
        Assert.Equal(0.001, new TelemetrySettings().TimeUnitSeconds);
        Assert.NotEqual(
            JsonSerializer.Serialize(new(), TelemetryJson.Default.TelemetrySettings),
            JsonSerializer.Serialize(new() { TimeUnitSeconds = 0.001 }, TelemetryJson.Default.TelemetrySettings)
        );
    }

    [Fact]
    public void Milliseconds_since_a_start_stay_milliseconds_after_ten_days()
    {
        var reader = PlayedReader.Of($"{Timed}, \"filter\":\"a/+\", \"deviceLevel\":1");

        for (var milliseconds = 0L; milliseconds < 1L << 32; milliseconds += 3_600_000)
        {
            Assert.Equal([$"@{milliseconds / 1000}: 1"], reader.Show($$"""{"at":{{milliseconds}},"x":1}""", "a/board"));
            Assert.Equal(["@1800000000: 1"], reader.Show("""{"at":1800000000,"x":1}""", "a/clock"));
        }
    }

    [Theory]
    [InlineData(2000, "@1800002")]
    [InlineData(2, "@1800000002")]
    public void The_rate_shows_the_unit_from_the_second_message_on(int step, string time)
    {
        var reader = PlayedReader.Of($"{Timed}, \"rateHz\":1");

        reader.Read("""{"at":1800000000,"x":[1,2]}""");

        Assert.Equal([$"{time}: 1,2"], reader.Show($$"""{"at":{{1800000000 + step}},"x":[1,2]}"""));
    }
}
