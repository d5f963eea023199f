using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Running;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>What people are asked about their devices, and what becomes of their answers.</summary>
public sealed class QuestionTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task People_are_asked_about_the_least_certain_window_soon_after_it_happened()
    {
        var played = await BegunAsync();

        var question = await AskedAsync(played);

        Assert.Equal(
            ("w1", "healthy", 0.55, new DateTimeOffset(2026, 3, 2, 3, 0, 40, TimeSpan.Zero)),
            (question.Id, question.Guess, question.Confidence, question.Time)
        );
        Assert.Equal(["healthy", "bearing"], question.Classes);
        Assert.Equal("x mean", question.Because[0].Value);
        Assert.InRange(played.Time.GetUtcNow() - question.Time, TimeSpan.Zero, 2 * s_minute);
    }

    [Fact]
    public async Task A_guess_below_chance_is_no_question()
    {
        var played = await BegunAsync();

        await played.PlayAsync(10 * s_minute, s_minute, ("press-1", () => [0.16f, 0]));

        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
    }

    [Fact]
    public async Task A_class_that_only_a_neighbour_knows_is_the_guess()
    {
        var played = await BegunAsync();
        played.Monitor.Model.Use(new LearnerClassifier(new TaughtLearner()));

        var question = await AskedAsync(played);

        Assert.Equal(("bearing", 0.9), (question.Guess, question.Confidence));
    }

    [Fact]
    public async Task A_question_is_on_disk_before_people_see_it_and_its_answer_before_it_is_gone()
    {
        var played = await BegunAsync();
        var seen = new List<string>();
        played.Board.Posting = async topic =>
        {
            if (topic.Kind == LiveKind.Question)
            {
                // As after a kill at this moment.
                var devices = await new MonitorStore(played.State).LoadAsync(CancellationToken.None);
                var rows = await RowsOf(played).LearnedAsync(CancellationToken.None);
                seen.Add($"{devices[0].Question?.Text.Id} {rows.Count}");
            }
        };

        await AskedAsync(played);
        Assert.Null(played.Monitor.Requests.Answer("press-1", """{"id":"w1","class":"bearing"}"""));
        await played.PlayAsync(s_step, s_step);

        Assert.Equal(["w1 0", " 1"], seen);
        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
    }

    [Fact]
    public async Task A_restart_keeps_a_question_and_its_answer_labels_its_window()
    {
        var played = await BegunAsync();
        await AskedAsync(played);
        played.Board.Retained.Clear();

        await played.RestartAsync();
        await played.PlayAsync(s_step, s_step);
        Assert.Contains("\"id\":\"w1\"", played.Board.Retained[("press-1", LiveKind.Question)], StringComparison.Ordinal);
        var why = played.Monitor.Requests.Answer("press-1", """{"id":"w2","class":"bearing"}""");
        Assert.Contains("no question 'w2' is open", why, StringComparison.Ordinal);
        Assert.Null(played.Monitor.Requests.Answer("press-1", "bearing"));
        await played.PlayAsync(s_step, s_step);

        var row = Assert.Single(await RowsOf(played).LearnedAsync(CancellationToken.None));
        Assert.Equal((0.55f, "bearing"), (row.Values[0], row.Class));
        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
    }

    [Fact]
    public async Task An_answer_that_cannot_be_kept_is_refused_and_its_question_stays_open()
    {
        var state = new StoppingStore();
        var played = await BegunAsync(state: state);
        await AskedAsync(played);

        state.StopAt = state.Commits + 1;
        Assert.Null(played.Monitor.Requests.Answer("press-1", "bearing"));
        await played.PlayAsync(s_step, s_step);
        Assert.Contains("answer again", Assert.Single(played.Refused), StringComparison.Ordinal);
        Assert.Contains(("press-1", LiveKind.Question), played.Board.Retained.Keys);

        Assert.Null(played.Monitor.Requests.Answer("press-1", "bearing"));
        await played.PlayAsync(s_step, s_step);
        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
        Assert.Single(await RowsOf(played).LearnedAsync(CancellationToken.None));
    }

    [Fact]
    public async Task A_pause_holds_a_question()
    {
        var played = await BegunAsync();
        await AskedAsync(played);

        Assert.Null(played.Monitor.Requests.Command("press-1", "pause 10m"));
        await played.PlayAsync(5 * s_minute, s_minute, ("press-1", () => [0.3f, 0]));
        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
        await played.PlayAsync(6 * s_minute, s_minute);
        Assert.Contains("\"id\":\"w1\"", played.Board.Retained[("press-1", LiveKind.Question)], StringComparison.Ordinal);

        Assert.Null(played.Monitor.Requests.Command("press-1", "forget"));
        await played.PlayAsync(s_step, s_step);
        Assert.Empty(played.Board.Retained);
    }

    [Fact]
    public async Task Where_something_else_gives_labels_nobody_is_asked()
    {
        var played = await BegunAsync(
            new()
            {
                Rules =
                [
                    new()
                    {
                        Field = "x",
                        Above = 3,
                        Class = "bearing",
                    },
                ],
            },
            raiseAfter: "30s"
        );

        await played.PlayAsync(10 * s_minute, s_minute, ("press-1", () => [0.3f, 0]));

        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
    }

    // Three hours in which the model is rather sure.
    private static async Task<PlayedRun> BegunAsync(TelemetryLabel? label = null, IStateStore? state = null, string raiseAfter = "1h")
    {
        // The first value sets the confidence. It never lasts as long as raiseAfter, so it is no question about a change.
        var played = new PlayedRun(
            new()
            {
                Dataset = "presses",
                SilentAfter = "1h",
                Alarm = new() { RaiseAfter = raiseAfter },
            },
            new()
            {
                Name = "presses",
                Fields = ["x"],
                Features = ["mean", "std"],
                DeviceLevel = 1,
                Classes = ["healthy", "bearing"],
                Label = label ?? new(),
            },
            state
        );
        played.Monitor.Model.Use(new ByConfidence());
        var random = new Random(1);
        await played.PlayAsync(TimeSpan.FromHours(3), s_minute, ("press-1", () => [0.96f + (float)(random.NextDouble() * 0.02), 0]));
        Assert.DoesNotContain(("press-1", LiveKind.Question), played.Board.Retained.Keys);
        return played;
    }

    private static async Task<LiveQuestion> AskedAsync(PlayedRun played)
    {
        var windows = new Queue<float>([0.7f, 0.55f, 0.6f]);
        await played.PlayAsync(2 * s_minute, s_step, ("press-1", () => [windows.TryDequeue(out var sure) ? sure : 0.9f, 0]));
        return JsonSerializer.Deserialize(played.Board.Retained[("press-1", LiveKind.Question)], LiveJson.Default.LiveQuestion)!;
    }

    private static AnswerRows RowsOf(PlayedRun played) => new(played.State, "presses", RowForm.Of(played.Dataset));
}
