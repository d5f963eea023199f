using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.History;

/// <summary>Who asks for a device's history gets it in messages that every broker accepts.</summary>
public sealed class HistoryRequestTests
{
    private const int MostBytes = 4096;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_device_tells_what_it_did_in_the_time_asked_for()
    {
        var played = new PlayedRun();
        var minute = 0;
        await played.PlayAsync(TimeSpan.FromHours(3), Minute, ("press-1", () => [++minute, float.NaN]), ("press-2", () => [0, 0]));

        Assert.Null(played.Monitor.Requests.Command("press-1", "history 2h a1"));
        await played.PlayAsync(Minute, Minute);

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
    public void A_long_time_is_told_by_500_rows_from_its_first_to_its_last()
    {
        var start = new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
        var rows = Enumerable.Range(0, 10_080).Select(minute => new HistoryRow(start.AddMinutes(minute), [.. Enumerable.Repeat(-minute / 7f, 16)], false)).ToList();

        var parts = HistoryParts.Of(new('"', 36), [.. Enumerable.Range(0, 16).Select(static value => $"vibration.x {value}0-{value}9 Hz")], [], rows);

        Assert.All(parts, static part => Assert.InRange(part.Length, 1, MostBytes));
        var times = parts.SelectMany(static part => JsonNode.Parse(part)!["rows"]!.AsArray()).Select(static row => (DateTimeOffset)row![0]!).ToList();
        Assert.Equal((500, start, rows[^1].Time), (times.Count, times[0], times[^1]));
        Assert.All(times.Zip(times.Skip(1)), static pair => Assert.InRange((pair.Second - pair.First).TotalMinutes, 20, 21));
    }

    [Fact]
    public void A_device_without_a_history_answers_all_the_same() =>
        Assert.Equal("""{"id":"a1","part":1,"parts":1,"values":["x std"],"usual":[null],"rows":[]}""", Encoding.UTF8.GetString(Assert.Single(HistoryParts.Of("a1", ["x std"], [], []))));

    [Fact]
    public void Too_many_at_once_are_told_to_ask_again()
    {
        var played = new Devices.PlayedMonitor();
        played.Monitor.Hear("press-1");

        var told = Enumerable.Range(0, 20).Select(mark => played.Monitor.Requests.Command("press-1", $"history 8h {mark}")).ToList();

        Assert.All(told.Take(16), Assert.Null);
        Assert.All(told.Skip(16), static why => Assert.Contains("ask again", why, StringComparison.Ordinal));
    }
}
