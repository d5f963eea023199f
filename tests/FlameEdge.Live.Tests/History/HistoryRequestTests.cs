using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Writes;

namespace FlameEdge.Tests.Live.History;

/// <summary>Who asks for a device's history gets it in messages that every broker accepts.</summary>
public sealed class HistoryRequestTests
{
    private const int MostBytes = 4096;
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_device_tells_what_it_did_in_the_time_asked_for()
    {
        var played = new PlayedRun();
        var minute = 0;
        await played.PlayAsync(TimeSpan.FromHours(3), s_minute, ("press-1", () => [++minute, float.NaN]), ("press-2", () => [0, 0]));

        Assert.Null(played.Monitor.Requests.Command("press-1", "history 2h a1"));
        await played.PlayAsync(s_minute, s_minute);

        Assert.All(played.Board.Sent, static message => Assert.Equal(("press-1", LiveKind.History), (message.Level, message.Kind)));
        Assert.All(played.Board.Sent, static message => Assert.InRange(Encoding.UTF8.GetByteCount(message.Text), 1, MostBytes));
        var parts = played.Board.Sent.ConvertAll(static message => JsonNode.Parse(message.Text)!);
        Assert.Equal(Enumerable.Range(1, parts.Count), parts.Select(static part => (int)part["part"]!));
        Assert.All(parts, part => Assert.Equal(("a1", parts.Count), ((string)part["id"]!, (int)part["parts"]!)));
        Assert.Equal(["x mean", "x std"], parts[0]["values"]!.AsArray().Select(static value => (string)value!));
        Assert.InRange((double)parts[0]["usual"]![0]![1]!, 100, 180);
        var rows = parts.SelectMany(static part => part["rows"]!.AsArray()).ToList();
        Assert.Equal("2026-03-02T01:01:00Z", (string)rows[0]![0]!);
        Assert.Equal(Enumerable.Range(61, 120).Select(static value => (double)value), rows.Select(static row => (double)row![1]!));
        Assert.Null(rows[0]![2]);
    }

    [Fact]
    public async Task A_request_with_an_end_gets_the_rows_before_that_end()
    {
        var played = await CountingAsync();

        var parts = await AskAsync(played, "history 10m until 2026-03-02T00:30:00Z a1");

        Assert.Equal(Enumerable.Range(20, 11), ListOf(parts, "rows").Select(static row => (int)row[1]!));
    }

    [Fact]
    public async Task A_brief_answer_has_60_rows_from_the_first_to_the_last_and_nothing_else()
    {
        var played = await CountingAsync();

        var parts = await AskAsync(played, "history 8h brief a1");

        var values = ListOf(parts, "rows").ConvertAll(static row => (double)row[1]!);
        Assert.Equal((60, 2.5, 180.0), (values.Count, values[0], values[^1]));
        var extremes = ListOf(parts, "extremes").ConvertAll(static row => row[0]!.ToJsonString());
        Assert.Equal(("[1,4]", "[180,180]"), (extremes[0], extremes[^1]));
        Assert.Empty(ListOf(parts, "states").Concat(ListOf(parts, "classes")));
    }

    [Fact]
    public async Task An_hourly_answer_has_the_mean_and_the_extremes_of_each_hour()
    {
        var played = await CountingAsync();

        var parts = await AskAsync(played, "history 10d hourly until 2026-03-02T02:30:00Z a1");

        Assert.Equal((400, 1), ((int)parts[0]["days"]!, (int)parts[0]["hours"]!));
        Assert.Equal([30, 89.5, 149.5], ListOf(parts, "rows").Select(static row => (double)row[1]!));
        Assert.Equal(["[1,59]", "[60,119]", "[120,179]"], ListOf(parts, "extremes").Select(static row => row[0]!.ToJsonString()));
    }

    [Fact]
    public async Task Each_row_has_the_mode_and_the_usual_range_of_its_own_time_also_after_a_restart()
    {
        var agent = new PlayedAgent(
            new()
            {
                Name = "mills",
                Filter = "hall/+",
                DeviceLevel = 1,
                Fields = ["load"],
                States = ["execution"],
                Features = ["mean"],
                Window = new() { Samples = 1 },
            },
            new() { Dataset = "mills" }
        );
        var minute = 0;
        await agent.PlayAsync(TimeSpan.FromHours(8), s_minute, () =>
        {
            var (mode, load) = minute++ / 60 % 2 == 0 ? ("RUN", 65) : ("IDLE", 4);
            agent.Send("hall/m1", $$"""{"execution":"{{mode}}"}""");
            agent.Send("hall/m1", $$"""{"execution":"{{mode}}","load":{{load}}.{{minute * 7 % 10}}}""");
        });
        await agent.StopAsync();
        await agent.StartAsync();

        Assert.Null(agent.Monitor.Requests.Command("m1", "history 210m a1"));
        await agent.PlayAsync(s_minute, s_minute);

        var sent = agent.Board.Sent.Where(static message => message.Kind == LiveKind.History);
        List<JsonNode> parts = [.. sent.Select(static message => JsonNode.Parse(message.Text)!)];
        var ranges = ListOf(parts, "ranges");
        Assert.Equal(
            [("RUN", 65), ("IDLE", 4), ("RUN", 65), ("IDLE", 4)],
            ListOf(parts, "periods").Select(period => ((string)period[2]!, (int)(double)ranges[(int)period[1]!][0]![1]!))
        );
    }

    [Fact]
    public async Task An_answer_inside_another_one_gives_three_labels_with_their_rows()
    {
        var played = await CountingAsync();
        await LabelAsync("press-1", "01:00", "01:30", "ok");
        await LabelAsync("press-1", "01:10", "01:14", "worn");
        await LabelAsync("press-1", "00:10", "00:20", "worn");
        await LabelAsync("press-2", "02:00", "02:10", "worn");

        var parts = await AskAsync(played, "history 150m a1");

        Assert.Equal(
            [
                """{"from":"2026-03-02T01:00:00Z","to":"2026-03-02T01:09:00Z","class":"ok","rows":10}""",
                """{"from":"2026-03-02T01:10:00Z","to":"2026-03-02T01:14:00Z","class":"worn","rows":5}""",
                """{"from":"2026-03-02T01:15:00Z","to":"2026-03-02T01:30:00Z","class":"ok","rows":16}""",
            ],
            ListOf(parts, "labels").Select(static label => label.ToJsonString())
        );

        Task LabelAsync(string device, string from, string to, string name)
        {
            var answer = $$"""{"from":"2026-03-02T{{from}}:00Z","to":"2026-03-02T{{to}}:00Z","class":"{{name}}"}""";
            Assert.Null(played.Monitor.Requests.Answer(device, answer));
            return played.PlayAsync(s_minute, s_minute);
        }
    }

    [Theory]
    [InlineData("8h short a1")]
    [InlineData("8h until a1")]
    [InlineData("401d hourly a1")]
    [InlineData("8h until yesterday a1")]
    [InlineData("8h until 0001-01-01T00:00:00Z a1")]
    [InlineData("8h brief until 2026-03-02T00:30:00Z a1")]
    public void Other_words_are_no_request(string words) => Assert.Null(HistoryRequest.Read("press-1", words.Split(' ')));

    [Fact]
    public void A_long_time_is_told_by_500_rows_from_its_first_to_its_last()
    {
        var start = new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
        var rows = Enumerable
            .Range(0, 10_080)
            .Select(minute => new HistoryRow(start.AddMinutes(minute), [.. Enumerable.Repeat(-minute / 7f, 16)], false))
            .ToList();

        var parts = HistoryParts.Of(
            new('"', 36),
            [.. Enumerable.Range(0, 16).Select(static value => $"vibration.x {value}0-{value}9 Hz")],
            [],
            HistoryColumns.Of(rows, HistoryParts.MaxRows).ConvertAll(HistoryColumns.RowOf)
        );

        Assert.All(parts, static part => Assert.InRange(part.Length, 1, MostBytes));
        var times = parts
            .SelectMany(static part => JsonNode.Parse(part)!["rows"]!.AsArray())
            .Select(static row => (DateTimeOffset)row![0]!)
            .ToList();
        Assert.Equal((500, start.AddMinutes(20), rows[^1].Time), (times.Count, times[0], times[^1]));
        Assert.All(times.Zip(times.Skip(1)).SkipLast(1), static pair => Assert.InRange((pair.Second - pair.First).TotalMinutes, 20, 21));
    }

    [Fact]
    public void A_device_without_a_history_answers_all_the_same() =>
        Assert.Equal(
            """{"id":"a1","part":1,"parts":1,"values":["x std"],"usual":[null],"rows":[]}""",
            Encoding.UTF8.GetString(Assert.Single(HistoryParts.Of("a1", ["x std"], [], [])))
        );

    [Fact]
    public void Too_many_at_once_are_told_to_ask_again()
    {
        var played = new Devices.PlayedMonitor();
        played.Monitor.NoteMessage("press-1", FieldSigns.All);

        var told = Enumerable.Range(0, 20).Select(mark => played.Monitor.Requests.Command("press-1", $"history 8h {mark}")).ToList();

        Assert.All(told.Take(16), Assert.Null);
        Assert.All(told.Skip(16), static why => Assert.Contains("ask again", why, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_request_that_is_repeated_before_and_during_its_read_gets_one_reply()
    {
        await using var state = new CountingStore(new MemoryStateStore());
        var played = new PlayedRun(state: state);
        await played.PlayAsync(3 * s_minute, s_minute, ("press-1", () => [1, 0]));
        List<string?> refusals = [];
        Ask("a1");
        Ask("a1");
        Ask("b2");
        state.Reading = () =>
        {
            if (played.Board.Sent.Count == 0)
            {
                Ask("a1");
            }
        };

        await played.PlayAsync(5 * s_minute, s_minute);

        Assert.Equal(["a1", "b2"], RepliedIds(played));
        Assert.True(refusals.Count > 16);
        Assert.All(refusals, Assert.Null);

        void Ask(string id) => refusals.Add(played.Monitor.Requests.Command("press-1", $"history 8h {id}"));
    }

    [Fact]
    public async Task A_request_that_is_repeated_after_its_reply_gets_another()
    {
        var played = await CountingAsync();

        await AskAsync(played, "history 1h a1");
        await AskAsync(played, "history 1h a1");

        Assert.Equal(["a1", "a1"], RepliedIds(played));
    }

    private static IEnumerable<string> RepliedIds(PlayedRun played) =>
        played
            .Board.Sent.Select(static message => JsonNode.Parse(message.Text)!)
            .Where(static part => (int)part["part"]! == 1)
            .Select(static part => (string)part["id"]!);

    // Three hours in which the first value of press-1 is the number of the minute.
    private static async Task<PlayedRun> CountingAsync()
    {
        var played = new PlayedRun(
            dataset: new()
            {
                Name = "presses",
                Fields = ["x"],
                Features = ["mean", "std"],
                DeviceLevel = 1,
                Classes = ["ok", "worn"],
            }
        );
        var minute = 0;
        await played.PlayAsync(TimeSpan.FromHours(3), s_minute, ("press-1", () => [++minute, 0]), ("press-2", () => [0, 0]));
        return played;
    }

    private static async Task<List<JsonNode>> AskAsync(PlayedRun played, string command)
    {
        Assert.Null(played.Monitor.Requests.Command("press-1", command));
        await played.PlayAsync(s_minute, s_minute);
        var parts = played.Board.Sent.Where(static message => message.Kind == LiveKind.History);
        return [.. parts.Select(static message => JsonNode.Parse(message.Text)!)];
    }

    private static List<JsonNode> ListOf(List<JsonNode> parts, string name) =>
        [.. parts.SelectMany(part => part[name]?.AsArray() ?? []).OfType<JsonNode>()];
}
