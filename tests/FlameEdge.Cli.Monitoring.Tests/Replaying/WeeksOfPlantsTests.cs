using System.Text.Json.Nodes;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Replaying;

/// <summary><c>watch --file</c> on weeks of plants, with its default settings.</summary>
[Trait("group", "all")]
public sealed class WeeksOfPlantsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Category", "Golden")]
    public async Task Each_real_recording_is_in_alarm_for_at_most_a_tenth_of_its_time()
    {
        Assert.SkipWhen(SharedData.IsAbsent || !Directory.Exists(SharedData.Path("data", "plants-weeks")), SharedData.Absent);
        var files = Directory.GetFiles(SharedData.Path("data", "plants-weeks"), "*.csv*");

        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            Assert.InRange((double)(await PlayAsync(file))["shareInAlarm"]!, 0, 0.1);
        }
    }

    [Fact]
    public async Task A_dead_sensor_hides_no_state_no_limit_and_no_unusual_value()
    {
        var file = Write("oil,room,status,leak", static hour =>
            $"{(hour is >= 200 and < 210 ? 90 : 50 + (hour % 3))},{(hour < 100 ? "20" : "")},{(hour == 3 ? "Fault" : "run")},{hour == 205}"
        );

        var played = await PlayAsync(file, "--set", """limits=[{"field":"oil","above":80}]""");

        Assert.Equal(
            ["state", "silent", "limit", "unusual", "state"],
            played["alarms"]!.AsArray().Select(static alarm => $"{alarm?["kind"]}")
        );
    }

    [Fact]
    public async Task A_file_with_only_a_state_has_an_alarm_for_each_leak_and_none_for_being_dry()
    {
        var played = await PlayAsync(Write("water_leak", static hour => hour % 100 is 50 or 51 ? "true" : "false"));

        Assert.Equal(
            Enumerable.Repeat("pump: water_leak is true", 3),
            played["alarms"]!.AsArray().Select(static alarm => $"{alarm?["text"]}")
        );
    }

    [Theory]
    [InlineData("[]", "unusual", 2)]
    [InlineData("""[{"field":"oil","above":80}]""", "limit", 6)]
    public async Task Equal_peaks_become_failed_reads_unless_they_break_a_limit(string limits, string kind, int count)
    {
        var file = Write("oil", static hour => hour > 50 && hour % 40 == 0 ? "850" : $"5{hour % 3}.{hour % 7}");

        var alarms = (await PlayAsync(file, "--set", $"limits={limits}"))["alarms"]!.AsArray();

        Assert.InRange(alarms.Count(alarm => $"{alarm?["kind"]}" == kind), count / 2, count);
        Assert.Equal(kind == "limit", alarms.Any(static alarm => $"{alarm?["from"]}".StartsWith("2026-03-12", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_sensor_that_stays_at_its_code_raises_an_alarm()
    {
        var file = Write("oil", static hour => hour is 5 or 10 or 100 or (>= 200 and < 206) ? "850" : $"5{hour % 3}.{hour % 7}");

        var alarms = (await PlayAsync(file))["alarms"]!.AsArray().Where(static alarm => $"{alarm?["kind"]}" == "unusual");

        Assert.InRange($"{Assert.Single(alarms)?["from"]}", "2026-03-09T08:00", "2026-03-09T13:00", StringComparer.Ordinal);
    }

    private string Write(string header, Func<int, string> cells)
    {
        var rows = Enumerable.Range(0, 300).Select(hour => $"2026-03-{1 + (hour / 24):00}T{hour % 24:00}:00Z,{cells(hour)}");
        File.WriteAllLines(_folder["pump.csv"], rows.Prepend($"time,{header}"));
        return _folder["pump.csv"];
    }

    private async Task<JsonNode> PlayAsync(string file, params string[] options)
    {
        var outcome = await Outcome.OfAsync(["watch", "--file", file, "--out", _folder["out"], "--format", "json", .. options]);
        Assert.True(outcome.Code == 0, outcome.Error);
        return JsonNode.Parse(outcome.Output)!;
    }
}
