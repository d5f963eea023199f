using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Replaying;
using FlameEdge.LiteDb;
using FlameEdge.Models;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Tests.Replaying;

/// <summary>
/// <c>watch --file</c> on twelve days of a press. Its oil is hot on 11 March from 0 to 6 o'clock, and 8 March has no rows.
/// </summary>
[Trait("group", "all")]
public sealed class WatchFileTests : Tool
{
    private const string Agent = """
        { "name": "line-3",
          "telemetry": [{ "name": "presses", "filter": "plant/+", "deviceLevel": 1, "fields": ["oil"], "window": { "samples": 2 } }],
          "monitors": [{ "dataset": "presses", "silentAfter": "never" }] }
        """;

    private const int Rows = 11 * 144;

    [Fact]
    public async Task The_text_has_the_alarm_the_gap_apart_from_it_and_the_score()
    {
        var (code, output, error) = await WatchAsync("--file", Recording(), "--label", "state");

        string[] expected =
        [
            "press.csv: 1 584 rows, one every 10 min; 2 values.",
            "Each row is a window, with mean",
            "  2026-03-11 00:00   7 h      oil",
            "raise 1 alarm of the kind 'silent'",
            "Known faults: 1 of 1 found, 30 s after their start",
        ];
        Assert.Equal(ExitCode.Ok, code);
        Assert.All(expected, part => Assert.Contains(part, output, StringComparison.Ordinal));
        Assert.Contains("These count as faults: \"hot\".", error, StringComparison.Ordinal);
        Assert.Contains(Lines("alarms.csv"), static line =>
            line.StartsWith("press,unusual,2026-03-11T00:00:30Z,", StringComparison.Ordinal)
        );
        Assert.Equal("PNG"u8, File.ReadAllBytes(Path.Combine(Folder, "alarms.png")).AsSpan(1, 3));
    }

    [Theory]
    [InlineData("label", "ok", "hot", true)]
    [InlineData("is_anomaly", "0", "1", true)]
    [InlineData("label", "north", "south", false)]
    [InlineData("fault", "0", "1", false)]
    public async Task A_column_of_labels_is_scored_and_not_watched(string column, string usual, string hot, bool isLabel)
    {
        var text = File.ReadAllText(Recording())
            .Replace("state", column, StringComparison.Ordinal)
            .Replace(",ok", $",{usual}", StringComparison.Ordinal)
            .Replace(",hot", $",{hot}", StringComparison.Ordinal);

        var (code, output, error) = await WatchAsync("--file", Write("press.csv", text));

        Assert.Equal(ExitCode.Ok, code);
        Assert.Equal(isLabel, error.Contains($"column '{column}' marks known faults", StringComparison.Ordinal));
        Assert.Equal(isLabel, output.Contains("Known faults: 1 of 1 found, 30 s after", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_fault_of_eight_hours_is_one_incident_although_the_machine_idles_twelve_times()
    {
        var random = new PortableRandom(1);
        var rows =
            from minute in Enumerable.Range(0, 3 * 1440)
            let isRunning = minute % 40 < 32
            let vibration = (
                !isRunning ? 0.35
                : minute / 60 is >= 56 and < 64 ? 4
                : 1.8
            ) * random.Uniform(0.95f, 1.05f)
            select FormattableString.Invariant(
                $"{1772409600 + (60 * minute)},{vibration:0.000},{(isRunning ? 65 : 4) + random.NextDouble():0.0}"
            );
        var file = Write("mill.csv", string.Join('\n', rows.Prepend("time,vibration,load")));

        var (_, output, _) = await WatchAsync("--file", file, "--format", "json");

        var result = JsonElement.Parse(output);
        var incident = Assert.Single(result.GetProperty("incidents").EnumerateArray());
        Assert.Equal("2026-03-04T08:00:30Z", incident.GetProperty("from").GetString());
        Assert.InRange(incident.GetProperty("to").GetDateTimeOffset().Hour, 16, 20);
        Assert.StartsWith("vibration", incident.GetProperty("headline").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_cells_get_one_note_that_names_no_topic()
    {
        var file = Write("holes.csv", "time,oil,load\n2026-03-01 00:00,40,\n2026-03-01 00:10,,7\n2026-03-01 00:20,41,8\n");

        var (code, _, error) = await WatchAsync("--file", file);

        Assert.Equal(ExitCode.Ok, code);
        Assert.Contains("Values are missing", error, StringComparison.Ordinal);
        Assert.DoesNotContain("sensors/+", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scripts_get_the_alarms_of_packed_files_and_each_score()
    {
        var packed = Path.Combine(Folder, "Press 2.csv.gz");
        using (var file = new GZipStream(File.Create(packed), CompressionLevel.Fastest))
        {
            file.Write(File.ReadAllBytes(Recording()));
        }

        var faults = Write(
            "faults.csv",
            "device,from,to,what\nPress 2,2026-03-11,2026-03-11,hot\npress,2026-03-05,2026-03-05,none\nx,2026-03-05,2026-03-06,"
        );
        var scores = Path.Combine(Folder, "scores.csv");

        var (_, output, _) = await WatchAsync("--file", Recording(), packed, "--faults", faults, "--scores", scores, "--format", "json");

        using var json = JsonDocument.Parse(output);
        var hot = json.RootElement.GetProperty("alarms").EnumerateArray().Where(static one => Text(one, "from") == "2026-03-11T00:00:30Z");
        Assert.Equal([("press", "unusual"), ("Press 2", "unusual")], hot.Select(static one => (Text(one, "device"), Text(one, "kind"))));
        var found = json.RootElement.GetProperty("score").GetProperty("faults").EnumerateArray().Select(static one => Text(one, "foundAt"));
        Assert.Equal([null, "2026-03-11T00:00:30Z"], found);
        Assert.Contains("Known faults of other devices are left out: 1, of x.", output, StringComparison.Ordinal);
        Assert.Equal(1 + (2 * Rows), Lines("scores.csv").Length);
        var cells = Lines("scores.csv")
            .Single(static line => line.StartsWith("press,2026-03-11T01:00:00Z", StringComparison.Ordinal))
            .Split(',');
        Assert.True(double.Parse(cells[2], CultureInfo.InvariantCulture) > 1 && cells[3] == "1");
    }

    [Theory]
    [InlineData("window.samples=3", "alarm.raiseAfter=2m")]
    [InlineData("telemetry.press.window={\"samples\":3}", "monitors.press.alarm.raiseAfter=2m")]
    public async Task An_agent_accepts_the_settings_at_the_end(string window, string alarm)
    {
        var (_, output, _) = await WatchAsync("--file", Recording(), "--set", window, "--set", alarm, "--false-alarms-per-week", "0.1");

        var pasted = ConfigLayer.OfJson(
            "file",
            "agent.json",
            Encoding.UTF8.GetBytes(output[output.IndexOf("\n{", StringComparison.Ordinal)..])
        );
        var agent = new AgentConfiguration([pasted, ConfigLayer.OfCommandLine([("name", "line-3", "--name")])], new());
        Assert.Empty(agent.Faults);
        var dataset = Assert.Single(agent.Settings.Telemetry.Sources);
        var monitor = Assert.Single(agent.Settings.Watched.Monitors);
        Assert.Equal(["oil", "load [%]"], dataset.Fields);
        Assert.Equal((3, "2m", 0.1), (dataset.Window.Samples, monitor.Alarm.RaiseAfter, monitor.Alarm.FalseAlarmsPerWeek));
    }

    [Fact]
    public async Task Rows_less_than_a_second_apart_form_windows_of_20()
    {
        var lines = Enumerable.Range(0, 200).Select(static row => $"{1_770_000_000_000 + (100 * row)},{row % 7}");

        var (_, output, error) = await WatchAsync("--file", Write("fast.csv", $"ts,x\n{string.Join('\n', lines)}"), "--format", "json");

        Assert.StartsWith("""{"rows":200,"windows":10,""", output, StringComparison.Ordinal);
        Assert.Contains("Shorter than two days: fast (20 s)", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keep_writes_the_device_into_the_state_of_an_agent_that_does_not_run()
    {
        string[] keep = ["--file", Recording(), "--telemetry", Write("agent.json", Agent), "--state", Folder, "--keep", "press-7"];

        // Only the tool's own process reads and writes JSON without reflection.
        string[] words = ["watch", "--out", Folder, "--set", "alarm.raiseAfter=1m", "--label", "state", "--format", "json", .. keep];
        await using var tool = RunningProgram.Start(Path.Combine(AppContext.BaseDirectory, "flame-edge.dll"), words);
        var first = await Outcome.OfAsync(tool);
        await using var state = LiteDbStateStore.Open(Path.Combine(Folder, "agent"), NullLogger.Instance);
        var whileRunning = await WatchAsync(keep);

        Assert.StartsWith($$"""{"rows":{{Rows}},"windows":{{Rows / 2}},""", first.Output, StringComparison.Ordinal);
        Assert.Equal("presses.press-7", Assert.Single(await state.ListAsync("live", TestContext.Current.CancellationToken)).Key);
        whileRunning.IsRefusal(ExitCode.BadState, "Stop the agent");
    }

    [Theory]
    [InlineData("--false-alarms-per-week 9", ExitCode.BadJob, "from 0.05 to 5")]
    [InlineData("--set windw.samples=2", ExitCode.BadJob, "did you mean 'window'")]
    [InlineData("--set samples", ExitCode.BadJob, "is not key=value")]
    [InlineData("--set monitors.other.silentAfter=5m", ExitCode.BadJob, "has no item 'other'")]
    [InlineData("--set fields=[\"oyl\"]", ExitCode.BadData, "there is no column 'oyl'")]
    [InlineData("--device machine", ExitCode.BadData, "there is no column 'machine'")]
    [InlineData("--time-zone Mars/Olympus", ExitCode.BadJob, "no such zone")]
    [InlineData("--answer-after 8h", ExitCode.BadJob, "--answer-after needs --faults or --label")]
    [InlineData("--label state --answer-after 7d", ExitCode.BadJob, "must be a time of up to 6 days")]
    [InlineData("--keep press", ExitCode.BadJob, "--keep needs --telemetry")]
    [InlineData("--telemetry {}agent.json --dataset ovens", ExitCode.BadJob, "choose one with --dataset: presses")]
    [InlineData("--telemetry {}agent.json --keep a --state {} --set window.samples=5", ExitCode.BadJob, "could not use what is learned")]
    [InlineData("--scores {}press.csv", ExitCode.BadJob, "name another place")]
    [InlineData("--faults {}press.csv", ExitCode.BadData, "device,from,to,what")]
    public async Task A_wrong_option_is_refused(string options, int code, string why)
    {
        Write("agent.json", Agent);
        var words = options.Split(' ').Select(word => word.Replace("{}", $"{Folder}/", StringComparison.Ordinal));

        (await WatchAsync(["--file", Recording(), .. words])).IsRefusal(code, why);
    }

    [Fact]
    public async Task A_shift_answers_the_false_alarm_and_not_the_fault()
    {
        var random = new PortableRandom(5);
        var lines =
            from row in Enumerable.Range(0, 16 * 144)
            let time = new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero).AddMinutes(10 * row)
            let oil = 40
                + random.NextDouble()
                + time switch
                {
                    { Day: 10 or 12, Hour: 3 } => 10,
                    { Day: 14, Hour: 3 } => -10,
                    { Day: 16, Hour: 3 } => -10,
                    _ => 0,
                }
            select string.Create(CultureInfo.InvariantCulture, $"{time:yyyy-MM-dd HH:mm},{oil:0.00},{(oil < 35 ? "cold" : "ok")}");
        var file = Write("press.csv", $"time,oil,state\n{string.Join('\n', lines)}");

        var (_, output, _) = await WatchAsync("--file", file, "--label", "state", "--answer-after", "8h", "--format", "json");

        var result = JsonElement.Parse(output);
        var days = result.GetProperty("alarms").EnumerateArray().Select(static alarm => Text(alarm, "from")?[8..10]);
        var covered = Assert.Single(result.GetProperty("covered").EnumerateArray());
        Assert.Equal("10 14 16", string.Join(' ', days));
        Assert.Equal(1, result.GetProperty("answers").GetInt32());
        Assert.StartsWith("2026-03-12T03:00", Text(covered, "from"), StringComparison.Ordinal);
        Assert.StartsWith("like the false alarm of 10 March: oil", Text(covered, "text"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pattern_is_expanded_if_no_shell_has_done_that()
    {
        var (code, output, _) = await WatchAsync("--file", Path.ChangeExtension(Recording(), "c*"));

        Assert.Equal(ExitCode.Ok, code);
        Assert.Contains("press.csv: 1 584 rows", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_file_the_error_names_the_option() => (await Outcome.OfAsync("watch")).IsRefusal(ExitCode.BadJob, "--file");

    private static string? Text(JsonElement item, string key) => item.GetProperty(key).GetString();

    private Task<Outcome> WatchAsync(params string[] options) => Outcome.OfAsync(["watch", "--out", Folder, .. options]);

    private string[] Lines(string name) => File.ReadAllLines(Path.Combine(Folder, name));

    private string Recording()
    {
        var random = new PortableRandom(5);
        var lines =
            from row in Enumerable.Range(0, 12 * 144)
            let time = new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero).AddMinutes(10 * row)
            let isHot = time is { Day: 11, Hour: < 6 }
            where time.Day != 8
            let oil = (isHot ? 70 : 40) + random.NextDouble()
            let load = 50 + random.NextDouble()
            select string.Create(CultureInfo.InvariantCulture, $"{time:yyyy-MM-dd HH:mm},{oil:0.00},{load:0.00},{(isHot ? "hot" : "ok")}");
        return Write("press.csv", $"time,oil,load [%],state\n{string.Join('\n', lines)}");
    }
}
