using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.History;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>Which windows an answer labels, and which windows are learned as usual.</summary>
public sealed class LabelledWindowTests
{
    private const float Healthy = 1.8f;
    private const float Worn = 4;
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(2);
    private readonly PlayedRun _played = new(
        new() { Dataset = "presses", SilentAfter = "never" },
        new()
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean", "std"],
            DeviceLevel = 1,
            Classes = ["ok", "bearing"],
        }
    );

    private int _windows;

    [Theory]
    [InlineData(1, 31)]
    [InlineData(4, 121)]
    [InlineData(20, 200)]
    public async Task Every_window_of_a_marked_time_is_a_row_and_the_state_confirms_their_number(int minutes, int rows)
    {
        await PlayAsync(60, Healthy);
        var from = _played.Time.GetUtcNow() + s_step;
        await PlayAsync((minutes * 60) + 2, Worn);

        await AnswerAsync($$"""{"from":"{{from:O}}","class":"bearing"}""");

        var kept = await RowsAsync();
        Assert.Equal(rows, kept.Count);
        Assert.All(kept, static row => Assert.InRange(row.Values[0], Worn, Worn + 0.1));
        Assert.Equal(("bearing", rows), (State().Answer?.Class, State().Answer?.Rows));
    }

    [Fact]
    public async Task Windows_that_came_in_one_message_are_rows_of_their_own()
    {
        await PlayAsync(2, Healthy);
        for (var window = 0; window < 9; window++)
        {
            _played.Monitor.Take("press-1", [Worn, window]);
        }

        await AnswerAsync("""{"from":"2026-03-02T00:00:00Z","class":"bearing"}""");

        Assert.Equal(10, (await RowsAsync()).Count);
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(20, true)]
    [InlineData(120, true)]
    public async Task An_answer_to_an_alarm_labels_its_cause_and_not_the_healthy_time_after_it(int secondsLater, bool hasId)
    {
        _played.Monitor.Model.Use(new ByLevel());
        await PlayAsync(60, Healthy);
        await PlayAsync(120, Worn);
        var alarm = JsonSerializer.Deserialize(_played.Board.Retained[("press-1", LiveKind.Alarm)], LiveJson.Default.LiveAlarm)!;
        await PlayAsync(secondsLater, Healthy);

        await AnswerAsync(hasId ? $$"""{"id":"{{alarm.Id}}","class":"bearing"}""" : "bearing");

        var kept = await RowsAsync();
        Assert.Equal(["ok", "bearing"], alarm.Classes);
        Assert.Equal(60, kept.Count);
        Assert.All(kept, static row => Assert.InRange(row.Values[0], Worn, Worn + 0.1));
    }

    [Fact]
    public async Task A_live_site_gets_every_answer_and_each_has_a_new_number()
    {
        for (var answer = 0; answer < 5; answer++)
        {
            await PlayAsync(2, Worn);
            await AnswerAsync("bearing");
        }

        var rows = new AnswerRows(_played.State, "presses", _played.Monitor.Terms.Form);
        Assert.Equal([1, 2, 3, 4, 5], (await rows.AllAsync(CancellationToken.None)).Select(static answer => answer.Number));

        await AnswerAsync("usual");
        await AnswerAsync("bearing");
        Assert.Equal([1, 2, 3, 4, 6], (await rows.AllAsync(CancellationToken.None)).Select(static answer => answer.Number));
    }

    [Fact]
    public async Task A_fault_with_an_alarm_for_its_class_does_not_become_usual()
    {
        _played.Monitor.Model.Use(new ByLevel());
        await PlayAsync(190, Healthy);
        await PlayAsync(40 * 60, Worn);

        var history = new LiveHistory(_played.State, "presses", _played.Monitor.Terms.Values);
        var stored = await history.ReadAsync("press-1", DateTimeOffset.UnixEpoch, _played.Time.GetUtcNow(), CancellationToken.None);
        Assert.All(stored, static row => Assert.Equal(row.Values[0] >= Worn, row.IsUnusual));
        Assert.InRange(_played.Monitor.Overview.UsualOf("press-1")[0].High, Healthy, Healthy + 0.2);
    }

    [Fact]
    public async Task No_range_is_shown_from_fewer_than_30_windows()
    {
        var minute = TimeSpan.FromMinutes(1);
        await _played.PlayAsync(25 * minute, minute, ("press-1", () => Window(Healthy)));
        Assert.Empty(_played.Monitor.Overview.UsualOf("press-1"));

        await _played.PlayAsync(15 * minute, minute, ("press-1", () => Window(Healthy)));
        Assert.NotEmpty(_played.Monitor.Overview.UsualOf("press-1"));
    }

    [Fact]
    public async Task A_question_waits_until_the_alarm_is_over()
    {
        _played.Monitor.Model.Use(new ByLevel { Confidence = 0.6 });
        await PlayAsync(10 * 60, Healthy);
        var question = _played.Board.Retained[("press-1", LiveKind.Question)];

        await PlayAsync(60, Worn);
        Assert.DoesNotContain(("press-1", LiveKind.Question), _played.Board.Retained.Keys);

        await PlayAsync(70, Healthy);
        Assert.Equal(question, _played.Board.Retained[("press-1", LiveKind.Question)]);
    }

    private float[] Window(float level) => [level + (++_windows % 10 * 0.01f), _windows];

    private Task PlayAsync(int seconds, float level) =>
        _played.PlayAsync(TimeSpan.FromSeconds(seconds), s_step, ("press-1", () => Window(level)));

    private async Task AnswerAsync(string text)
    {
        Assert.Null(_played.Monitor.Requests.Answer("press-1", text));
        await _played.PlayAsync(s_step, s_step);
        Assert.Empty(_played.Refused);
    }

    private Task<IReadOnlyList<LabelledRow>> RowsAsync() =>
        new AnswerRows(_played.State, "presses", _played.Monitor.Terms.Form).LearnedAsync(CancellationToken.None);

    private LiveState State() =>
        JsonSerializer.Deserialize(_played.Board.Retained[("press-1", LiveKind.State)], LiveJson.Default.LiveState)!;

    private sealed class ByLevel : IWindowClassifier
    {
        public double Confidence { get; init; } = 1;

        public IReadOnlyList<string> Classes => ["ok", "bearing"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (window[0] < Worn ? "ok" : "bearing", Confidence);

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
