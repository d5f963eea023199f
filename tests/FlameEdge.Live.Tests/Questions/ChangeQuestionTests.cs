using FlameEdge.Live.History;
using FlameEdge.Tests.Live.Classifying;
using static FlameEdge.Tests.Live.Answers.PlayedSaw;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>On a device's first day a large change is a question.</summary>
public sealed class ChangeQuestionTests
{
    [Fact]
    public async Task A_change_that_lasts_is_a_question_and_no_alarm()
    {
        var saw = await StartAsync([], static settings => settings.Model = null);
        await saw.PlayAsync(120, Healthy);
        await saw.PlayAsync(30, Worn);
        Assert.Null(saw.Question);

        await saw.PlayAsync(4, Worn);

        Assert.Equal(("vib_rms went from 1.8 to 4 at 00:02 UTC", "unusual"), (saw.Question?.Text, saw.Question?.Guess));
        Assert.Equal("vib_rms mean", Assert.Single(saw.Question!.Because).Value);
        Assert.Equal((saw.Question.Id, false), (saw.State.Question, saw.State.Alarm));
    }

    [Theory]
    [InlineData(29, 3, false)]
    [InlineData(30, 3, true)]
    [InlineData(30, 0, false)]
    public async Task It_needs_thirty_windows_and_settings_that_allow_questions(int windows, int questionsPerDay, bool isAsked)
    {
        var saw = await StartAsync(change: settings => settings.QuestionsPerDay = questionsPerDay);
        await saw.PlayAsync(2 * windows, Healthy);

        await saw.PlayAsync(60, Worn);

        Assert.Equal(isAsked, saw.Question is not null);
    }

    [Theory]
    [InlineData("""{"id":"ID","class":"bearing","add":true,"before":"ok"}""", "bearing", 58)]
    [InlineData("""{"id":"ID","class":"usual"}""", "usual", null)]
    [InlineData("unusual", "unusual", null)]
    public async Task An_answer_covers_the_whole_change_and_not_the_time_after_it(string answer, string kept, int? before)
    {
        var saw = await StartAsync();
        await saw.PlayAsync(200, Healthy);
        await saw.PlayAsync(116, Worn);
        await saw.PlayAsync(100, Healthy);

        Assert.Null(await saw.AnswerAsync(answer.Replace("ID", saw.Question!.Id, StringComparison.Ordinal)));

        Assert.Equal((kept, 58, before), (saw.State.Answer?.Class, saw.State.Answer?.Rows, saw.State.Answer?.BeforeRows));
        Assert.Null(saw.Question);
    }

    [Fact]
    public async Task A_change_goes_on_after_a_restart()
    {
        var saw = await StartAsync(["ok", "bearing"]);
        await saw.PlayAsync(200, Healthy);
        var from = saw.Now + Step;
        await saw.PlayAsync(40, Worn);
        var id = saw.Question?.Id;

        await saw.Run.RestartAsync();
        await saw.PlayAsync(100, Worn);
        var to = saw.Now;
        Assert.Equal(id, saw.Question!.Id);
        Assert.Null(await saw.AnswerAsync("bearing"));

        Assert.Equal((from, to), (saw.State.Answer?.From, saw.State.Answer?.To));
    }

    [Fact]
    public async Task The_rest_of_a_change_that_people_call_a_fault_is_not_learned_as_usual()
    {
        var saw = await StartAsync(["ok", "bearing"]);
        await saw.PlayAsync(200, Healthy);
        await saw.PlayAsync(40, Worn);
        Assert.Null(await saw.AnswerAsync("bearing"));

        await saw.PlayAsync(600, Worn);
        await saw.PlayAsync(60, Healthy);

        var windows = saw.Run.Monitor.Recent.With([], Level, saw.Now - LiveHistory.Remembered, saw.Now);
        Assert.All(windows, static row => Assert.Equal(row.Values[0] > 3, row.IsUnusual));
        Assert.InRange(saw.Run.Monitor.Overview.UsualOf(Level)[0].High, Healthy, 2);
    }

    [Fact]
    public async Task The_time_before_a_late_alarm_ends_where_the_change_began()
    {
        var saw = await StartAsync(["ok", "bearing"]);
        await saw.PlayAsync(200, Healthy);
        await saw.PlayAsync(120, Worn);
        saw.Run.Monitor.Model.Use(LimitModel.Open(LimitModel.File(3, "ok", "bearing"), "saws", [], []));
        await saw.PlayAsync(60, Worn);

        Assert.Null(await saw.AnswerAsync($$"""{"id":"{{saw.Alarm!.Id}}","class":"bearing","before":"ok"}"""));

        var rows = await saw.RowsAsync();
        Assert.Equal(rows["bearing"].Count(), rows["ok"].Count(static vibration => vibration < 2));
        Assert.Equal(rows["bearing"].Count(), rows["ok"].Count());
    }

    [Fact]
    public async Task A_device_asks_three_times_a_day_also_over_a_restart()
    {
        var saw = await StartAsync();
        var texts = new List<string?>();
        foreach (var level in new float[] { 2, 4, 8, 16, 32, 64 })
        {
            await saw.PlayAsync(120, level);
            texts.Add(saw.Question?.Text?[..^" at 00:00 UTC".Length]);
            if (level == 16)
            {
                await saw.Run.RestartAsync();
            }
        }

        Assert.Equal([null, "vib_rms went from 2 to 4", "vib_rms went from 4 to 8", "vib_rms went from 8 to 16"], texts.Distinct());
    }

    [Fact]
    public async Task After_the_first_day_the_question_ends_and_a_change_is_an_alarm()
    {
        var saw = await StartAsync();
        await saw.PlayAsync(120, Healthy);
        await saw.PlayAsync(40, 0);
        Assert.NotNull(saw.Question);

        var windows = 0;
        await saw.Run.PlayAsync(TimeSpan.FromHours(25), TimeSpan.FromMinutes(5), (Level, () => [Healthy + (++windows % 5 * 0.01f), 63]));
        Assert.Null(saw.Question);

        await saw.PlayAsync(120, 40);
        Assert.Equal("unusual", saw.Alarm?.Kind);
        await saw.PlayAsync(120, Healthy);
        Assert.Null(saw.Question);
    }
}
