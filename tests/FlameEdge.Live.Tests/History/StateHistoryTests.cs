using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Live;
using FlameEdge.Live.History;
using FlameEdge.State;

namespace FlameEdge.Tests.Live.History;

/// <summary>What devices showed in the last days is remembered, in little room.</summary>
public sealed class StateHistoryTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly MemoryStateStore _state = new();

    [Fact]
    public async Task A_history_names_alarms_silence_and_pauses_of_its_time()
    {
        var played = new PlayedRun(new() { Dataset = "presses", SilentAfter = "1h" }, state: _state);
        await played.PlayAsync(3 * s_minute, s_minute, ("press-1", static () => [1, 0]));
        played.Monitor.Requests.Command("press-1", "pause 10m");
        await played.PlayAsync(20 * s_minute, s_minute, ("press-1", static () => [1, 0]));
        await played.PlayAsync(TimeSpan.FromHours(2), s_minute);
        await played.RestartAsync();

        played.Monitor.Requests.Command("press-1", "history 8h a1");
        await played.PlayAsync(s_minute, s_minute);

        var states = played.Board.Sent.SelectMany(static message => JsonNode.Parse(message.Text)!["states"]?.AsArray() ?? []).ToList();
        Assert.Equal(
            ["plain", "paused", "plain", "silent"],
            states.Select(static state => state!["paused"] is not null ? "paused" : (string?)state["kind"] ?? "plain")
        );
        Assert.Equal(
            ["2026-03-02T00:01:00Z", "2026-03-02T00:04:00Z", "2026-03-02T00:13:00Z"],
            states.Take(3).Select(static state => (string?)state!["time"])
        );
        Assert.Equal("silent", (string?)states[3]!["text"]);
    }

    [Fact]
    public async Task Classes_that_take_turns_leave_room_for_alarms()
    {
        var history = new StateHistory(_state, "presses");
        var week = s_start.AddDays(7);
        for (var time = s_start; time < week; time += TimeSpan.FromSeconds(30))
        {
            var hasAlarm = time.Hour == 12 && time.Minute == 0;
            await history.AddAsync(
                [
                    (
                        "press-1",
                        new()
                        {
                            Time = time,
                            Class = time.Second == 0 ? "idle" : "load",
                            Kind = hasAlarm ? "class" : null,
                            Text = hasAlarm ? new string('x', 1000) : null,
                        }
                    ),
                ],
                CancellationToken.None
            );
        }

        var shown = await new StateHistory(_state, "presses").ReadAsync("press-1", s_start, week, CancellationToken.None);

        Assert.Equal(7, shown.Where(static state => state.Kind == "class").Select(static state => state.Time.Date).Distinct().Count());
        Assert.InRange(
            (await _state.ListAsync("live_states", CancellationToken.None)).Sum(static day => day.Value.Length),
            1,
            2 * StateHistory.MaxBytes
        );
        Assert.Equal(shown.OrderBy(static state => state.Time), shown);
    }

    [Fact]
    public async Task What_held_before_the_time_comes_first()
    {
        var history = new StateHistory(_state, "presses");
        await history.AddAsync([("press-1", new() { Time = s_start, Class = "idle" })], CancellationToken.None);
        await history.AddAsync([("press-1", new() { Time = s_start.AddHours(30), Class = "load" })], CancellationToken.None);

        Assert.Equal(
            ["idle"],
            (await history.ReadAsync("press-1", s_start.AddHours(1), s_start.AddHours(2), CancellationToken.None)).Select(static state =>
                state.Class
            )
        );
        Assert.Equal(
            ["idle", "load"],
            (await history.ReadAsync("press-1", s_start.AddHours(25), s_start.AddHours(31), CancellationToken.None)).Select(static state =>
                state.Class
            )
        );

        await history.DropAsync("press-1", CancellationToken.None);

        Assert.Empty(await history.ReadAsync("press-1", s_start, s_start.AddHours(31), CancellationToken.None));
        Assert.Empty(await _state.ListAsync("live_states", CancellationToken.None));
    }

    [Fact]
    public void Clients_that_know_rows_only_find_none_in_the_other_messages()
    {
        LiveEarlierState[] states =
        [
            .. Enumerable
                .Range(0, 200)
                .Select(static minute => new LiveEarlierState
                {
                    Time = s_start.AddMinutes(minute),
                    Kind = "class",
                    Text = "bearing for 30 s",
                }),
        ];

        var parts = HistoryParts
            .Of(
                "a1",
                ["x std"],
                [],
                [new(s_start, [1], false)],
                states,
                [.. Enumerable.Range(0, 900).Select(static name => $"class {name}")]
            )
            .Select(static part => JsonNode.Parse(part)!)
            .ToList();

        Assert.Equal(
            """{"id":"a1","part":1,"parts":8,"values":["x std"],"usual":[null],"rows":[["2026-03-02T00:00:00Z",1]]}""".Replace(
                "8",
                $"{parts.Count}",
                StringComparison.Ordinal
            ),
            parts[0].ToJsonString()
        );
        Assert.All(parts, static part => Assert.InRange(Encoding.UTF8.GetByteCount(part.ToJsonString()), 1, 4096));
        Assert.All(parts.Skip(1), static part => Assert.Empty(part["rows"]!.AsArray()));
        Assert.Equal(200, parts.Sum(static part => part["states"]?.AsArray().Count ?? 0));
        Assert.NotEmpty(parts[^1]["classes"]!.AsArray());
    }
}
