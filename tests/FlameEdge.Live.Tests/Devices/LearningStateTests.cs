using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.Tests.Live.Answers.PlayedSaw;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A device's state shows how long it still learns, when it was heard, and its values.</summary>
public sealed class LearningStateTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(10, 24)]
    [InlineData(60, 24)]
    [InlineData(240, 44)]
    public async Task Learning_ends_when_the_state_has_announced_it(int minutesApart, int hours)
    {
        var saw = await StartAsync();
        var step = TimeSpan.FromMinutes(minutesApart);
        var windows = 0;
        var end = saw.Now + step + TimeSpan.FromHours(hours);
        Task PlayAsync(TimeSpan length) => saw.Run.PlayAsync(length, step, (Level, () => [Healthy + (++windows % 5 * 0.01f), 63]));

        await PlayAsync(3 * step);
        Assert.Equal(end, saw.State.LearningUntil);
        await PlayAsync(end - saw.Now - step);
        Assert.Equal(end, saw.State.LearningUntil);
        Assert.Equal(1, saw.Run.Monitor.Overview.Count().Devices["normal"]);

        await PlayAsync(step);
        await saw.Run.PlayAsync(TimeSpan.FromMinutes(10), TimeSpan.FromMinutes(1));
        Assert.Null(saw.State.LearningUntil);
    }

    [Fact]
    public async Task A_device_that_sends_once_a_day_promises_no_end()
    {
        var saw = await StartAsync();

        await saw.Run.PlayAsync(TimeSpan.FromDays(3), TimeSpan.FromDays(1), (Level, static () => [Healthy, 63]));

        Assert.True(saw.State.LearningUntil < saw.Now);
    }

    [Fact]
    public async Task Heard_is_the_time_of_the_last_value_also_after_a_restart()
    {
        var saw = await StartAsync();
        await saw.PlayAsync(20, Healthy);
        var last = saw.Now;

        await saw.Run.PlayAsync(TimeSpan.FromMinutes(11), TimeSpan.FromMinutes(1));
        saw.Run.Monitor.NoteMessage(Level, new FieldSigns(0, 1));
        await saw.Run.PlayAsync(TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));
        Assert.Equal((last, saw.Now), (saw.State.Heard, saw.State.Time));

        await saw.Run.RestartAsync();
        await saw.Run.PlayAsync(Step, Step);
        Assert.Equal((last, saw.Now), (saw.State.Heard, saw.State.Time));
    }

    [Theory]
    [InlineData(false, true, 11)]
    [InlineData(false, false, 10)]
    [InlineData(true, true, 1)]
    public void The_first_values_come_at_once_and_later_ones_cause_no_message(bool isMetered, bool sendsHistory, int messages)
    {
        var monitor = Monitor(["x"], isMetered, sendsHistory);
        monitor.NoteMessage(string.Empty, FieldSigns.All);
        var states = Turn(monitor);
        for (var second = 1; second < 600; second++)
        {
            monitor.NoteMessage(string.Empty, FieldSigns.All);
            monitor.Take(string.Empty, [100 + (second % 3), 0.5f]);
            states.AddRange(Turn(monitor));
        }

        Assert.Equal(messages, states.Count);
        Assert.Equal(!isMetered && sendsHistory ? 101 : null, states.ElementAtOrDefault(1)?.Values?["x mean"]);
    }

    [Fact]
    public void Eight_values_are_shown_the_most_unusual_first_and_none_that_is_missing()
    {
        var monitor = Monitor(["a", "b", "c", "d", "e", "f"]);
        monitor.NoteMessage(string.Empty, FieldSigns.All);
        monitor.Lessons.Learn(
            LiveTopic.All,
            [.. Enumerable.Range(0, 60).Select(row => new HistoryRow(_time.GetUtcNow(), [.. Enumerable.Repeat(row % 3f, 12)], false))]
        );

        monitor.Take(string.Empty, [1, 1, float.NaN, float.NaN, 1, 7, 1, 1, 1, 1, 123_456.7f, 1]);

        var values = Assert.Single(Turn(monitor)).Values!;
        Assert.Equal(["f mean", "c std", "a mean", "c mean", "d mean", "e mean", "a std", "d std"], values.Keys);
        Assert.Equal(123_456.7, values["f mean"]);
    }

    [Fact]
    public void Values_with_long_names_are_left_out_until_the_message_fits()
    {
        var monitor = Monitor([.. Enumerable.Range(0, 8).Select(static field => $"{new string('ü', 99)}{field}")]);

        monitor.Take(string.Empty, new float[16]);

        Assert.InRange(Assert.Single(Turn(monitor)).Values!.Count, 1, 6);
    }

    private DatasetMonitor Monitor(List<string> fields, bool isMetered = false, bool sendsHistory = true)
    {
        var terms = MonitorRules.Of(
            new() { Dataset = "saws" },
            new()
            {
                Name = "saws",
                Fields = fields,
                Features = ["mean", "std"],
            }
        );
        return new(terms with { IsMetered = isMetered, SendsHistory = sendsHistory }, _time);
    }

    private List<LiveState> Turn(DatasetMonitor monitor)
    {
        var posts = monitor.Turns.TakeDue().Posts.Where(static post => post.Kind == LiveKind.State);
        _time.Advance(TimeSpan.FromSeconds(1));
        return [.. posts.Select(static post => JsonSerializer.Deserialize(post.Payload, LiveJson.Default.LiveState)!)];
    }
}
