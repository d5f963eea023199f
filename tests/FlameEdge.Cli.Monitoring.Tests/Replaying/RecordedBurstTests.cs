using System.Text.Json;
using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Replaying;

/// <summary><c>watch --file</c> makes one window of each recorded burst, as <c>watch</c> does of a live one.</summary>
[Trait("group", "all")]
public sealed class RecordedBurstTests : Tool
{
    private const int Bursts = 12;

    // Times in milliseconds give the 320 ms of a burst only to one part in 320.
    [Theory]
    [InlineData("ffffff", 0)]
    [InlineData("fff", 10)]
    public async Task Each_burst_is_a_window_with_a_spectrum(string fraction, double tolerance)
    {
        var result = await PlayAsync(static _ => 1024, fraction);

        var dataset = result.GetProperty("settings").GetProperty("telemetry")[0];
        Assert.Equal(Bursts, result.GetProperty("windows").GetInt32());
        Assert.Equal("""["x"] {"samples":1024} ["mean","std","spectrum"]""", Show(dataset, "fields", "window", "features"));
        Assert.Equal(3200, dataset.GetProperty("rateHz").GetDouble(), tolerance);
        Assert.Equal("""["rpm"]""", Show(dataset, "operatingPoint"));
        Assert.Contains("these columns are left out: temp", result.GetProperty("notes").ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_burst_that_is_cut_off_is_dropped_and_joins_no_other()
    {
        var result = await PlayAsync(static burst => burst == 3 ? 700 : 1024);

        Assert.Equal(Bursts - 1, result.GetProperty("windows").GetInt32());
    }

    [Fact]
    public async Task Bursts_of_unequal_lengths_are_one_window_each()
    {
        var result = await PlayAsync(static burst => 1020 + burst);

        Assert.Equal(Bursts, result.GetProperty("windows").GetInt32());
        Assert.Equal("""{} {"samples":512}""", Show(result.GetProperty("settings").GetProperty("telemetry")[0], "burst", "window"));
    }

    [Fact]
    public async Task A_window_of_the_user_divides_each_burst()
    {
        var result = await PlayAsync(static _ => 1024, "fff", "--set", "window.samples=500");

        Assert.Equal(2 * Bursts, result.GetProperty("windows").GetInt32());
    }

    [Fact]
    public async Task The_columns_bpfo_and_bpfi_name_the_race_and_a_unit_in_the_head_gives_the_velocity()
    {
        var random = new PortableRandom(5);
        var lines =
            from burst in Enumerable.Range(0, 4)
            from sample in Enumerable.Range(0, 2048)
            let since = sample / 6400.0 % (1 / (25 * 5.42))
            let value = (0.1 * (random.NextDouble() - 0.5)) + (Math.Exp(-700 * since) * Math.Sin(Math.Tau * 2000 * since))
            select FormattableString.Invariant($"{1_767_571_200 + (3600 * burst) + (sample / 6400.0):F6},5.42,3.58,1500,{value:F5}");
        var file = Write("pump.csv", $"time,bpfi,bpfo,rpm,x [g]\n{string.Join('\n', lines)}");
        const string Limits = """limits=[{"field":"x [g] velocity","above":0.1}]""";

        var (_, output, error) = await Outcome.OfAsync(["watch", "--out", Folder, "--file", file, "--set", Limits]);

        Assert.Contains("above the limit of 0.1 mm/s; inner race: x knocks at 5.4", output + error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stream_with_gaps_has_no_bursts()
    {
        var lines =
            from row in Enumerable.Range(0, 3000)
            where row is not ((>= 700 and < 800) or (>= 1900 and < 2000))
            select FormattableString.Invariant($"{1_767_571_200_000 + (20L * row)},{Math.Sin(row)}");

        var file = Write("fan.csv", $"ts,x\n{string.Join('\n', lines)}");
        var (_, output, _) = await Outcome.OfAsync(["watch", "--out", Folder, "--file", file, "--format", "json"]);

        Assert.Equal(2800 / 20, JsonElement.Parse(output).GetProperty("windows").GetInt32());
    }

    private static string Show(JsonElement dataset, params string[] keys) =>
        string.Join(' ', keys.Select(key => dataset.GetProperty(key).GetRawText()));

    private async Task<JsonElement> PlayAsync(Func<int, int> lengthOf, string fraction = "ffffff", params string[] options)
    {
        var random = new PortableRandom(5);
        var format = $"yyyy-MM-ddTHH:mm:ss.{fraction}";
        var lines =
            from burst in Enumerable.Range(0, Bursts)
            from sample in Enumerable.Range(0, lengthOf(burst))
            let time = DateTime.UnixEpoch.AddYears(56).AddHours(burst).AddTicks(sample * TimeSpan.TicksPerSecond / 3200)
            let text = time.ToString(format, System.Globalization.CultureInfo.InvariantCulture)
            select FormattableString.Invariant($"{text}Z,{1480 + (burst % 3)},{40 + (burst % 2)},{random.NextDouble() - 0.5:F8}");
        var file = Write("pump.csv", $"ts,rpm,temp,x\n{string.Join('\n', lines)}");

        var (code, output, error) = await Outcome.OfAsync(["watch", "--out", Folder, "--file", file, "--format", "json", .. options]);

        Assert.True(code == ExitCode.Ok, error);
        return JsonElement.Parse(output);
    }
}
