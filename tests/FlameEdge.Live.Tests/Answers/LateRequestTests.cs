using FlameEdge.Channels;
using FlameEdge.Live.Running;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Tests.Live.Alarms;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>What people sent while the agent was away applies to the time that they meant.</summary>
public sealed class LateRequestTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly LiveMessage s_request = new(new(new("gw"), "presses", "press-1", LiveKind.Command), default);

    [Theory]
    [InlineData("worn", new[] { 10f })]
    [InlineData("""{"from":"2026-03-02T00:08:30Z","class":"worn"}""", new[] { 9f, 10f })]
    public async Task An_answer_labels_windows_from_before_the_restart_only(string text, float[] labelled)
    {
        var played = Played("worn");
        var minute = 0;
        await played.PlayAsync(10 * s_minute, s_minute, ("press-1", () => [++minute, 0]));
        await played.PlayAsync(s_minute, s_minute);
        await played.RestartAsync();
        var late = new LateRequests(stopped: null, played.Time.GetUtcNow());
        await played.PlayAsync(s_minute, s_minute, ("press-1", () => [99, 0]));

        Assert.Null(
            played.Monitor.Requests.Answer("press-1", late.Answer(s_request with { IsLate = true }, text, played.Time.GetUtcNow()))
        );
        await played.PlayAsync(s_minute, s_minute);

        Assert.Equal(labelled, (await RowsAsync(played)).Select(static row => row.Values[0]));
    }

    [Theory]
    [InlineData(9, "pause 5m", "pause 5m", false)]
    [InlineData(70, "pause 8h", "pause 25200s", false)]
    [InlineData(70, "pause 8h covered", "pause 25200s covered", false)]
    [InlineData(70, "pause 1h", null, true)]
    [InlineData(70, "resume", "resume", false)]
    [InlineData(70, "pause soon", "pause soon", false)]
    [InlineData(-600, "pause 1h", "pause 1h", false)]
    [InlineData(1, "history 8h a1", null, false)]
    public void A_pause_ends_at_most_ten_minutes_later_than_it_was_meant_to(int minutesAway, string sent, string? done, bool isRefused)
    {
        var stopped = new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);

        var (text, why) = new LateRequests(stopped, stopped.AddMinutes(minutesAway)).Command(s_request with { IsLate = true }, sent);

        Assert.Equal((done, isRefused), (text, why is not null));
    }

    [Theory]
    [InlineData(0, "pause 8h", "pause 8h")]
    [InlineData(70, "pause 8h", "pause 25200s")]
    [InlineData(600, "pause 8h", null)]
    [InlineData(600, "history 8h a1", "history 8h a1")]
    public void That_holds_for_a_cut_during_which_the_agent_has_run(int minutesCut, string sent, string? done)
    {
        var late = new LateRequests(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(3));

        var (text, why) = late.Command(s_request with { LongestWait = minutesCut * s_minute }, sent);

        Assert.Equal((done, done is null), (text, why is not null));
    }

    [Theory]
    [InlineData("worn", false, new[] { 10f })]
    [InlineData("worn", true, new[] { 10f })]
    [InlineData("""{"from":"2026-03-02T00:29:30Z","class":"worn"}""", false, new[] { 30f })]
    public async Task An_answer_after_a_cut_is_about_the_time_before_it_unless_it_names_another(string text, bool isLate, float[] labelled)
    {
        var played = Played("worn");
        var late = new LateRequests(stopped: null, played.Time.GetUtcNow() + (isLate ? 30 * s_minute : TimeSpan.Zero));
        var minute = 0;
        await played.PlayAsync(30 * s_minute, s_minute, ("press-1", () => [++minute, 0]));

        var request = s_request with { IsLate = isLate, LongestWait = 19.5 * s_minute };
        Assert.Null(played.Monitor.Requests.Answer("press-1", late.Answer(request, text, played.Time.GetUtcNow())));
        await played.PlayAsync(s_minute, s_minute);

        Assert.Equal(labelled, (await RowsAsync(played)).Select(static row => row.Values[0]));
    }

    [Theory]
    [InlineData("acknowledge", true, 70, "taken")]
    [InlineData("acknowledge", true, 85, "new")]
    [InlineData("acknowledge on my way", false, 70, "taken")]
    [InlineData("acknowledge on my way", false, 85, "new")]
    [InlineData("repaired", false, 85, "new")]
    public async Task A_command_that_has_waited_takes_no_alarm_that_has_grown_meanwhile(string command, bool isStop, int heat, string state)
    {
        var agent = PlayedPlant.Of(PlayedPlant.Measuring("'oil','heat'"));
        await agent.SayAsync($"'oil':70,'heat':70");
        Assert.Null(agent.Monitor.Requests.Command("a", "limit oil above 80"));
        Assert.Null(agent.Monitor.Requests.Command("a", "limit heat above 80"));
        await agent.PlayAsync(5 * s_minute, s_minute, () => agent.Say($"'oil':85,'heat':70"));
        var left = agent.Time.GetUtcNow();
        await agent.PlayAsync(20 * s_minute, s_minute, () => agent.Say($"'oil':85,'heat':{heat}"));
        var now = agent.Time.GetUtcNow();
        var request = isStop ? s_request with { IsLate = true } : s_request with { LongestWait = now - left };

        var why = agent.Monitor.Requests.Command("a", command, sent: new LateRequests(left, now).EarliestOf(request, now));
        await agent.PlayAsync(s_minute, s_minute);

        Assert.Equal((state, state == "new"), (agent.Shown("a")?.Incident?.State, why is not null));
        Assert.Equal(command.EndsWith("on my way", StringComparison.Ordinal) ? "on my way" : null, agent.Shown("a")?.Note?.Text);
    }

    [Theory]
    [InlineData(0, 50)]
    [InlineData(30, 50)]
    [InlineData(90, 90)]
    public void A_request_after_a_restart_during_a_cut_may_be_from_before_both(int minutesCut, int minutesOld)
    {
        var now = DateTimeOffset.UnixEpoch.AddDays(1);
        var late = new LateRequests(stopped: now - (50 * s_minute), now);

        var earliest = late.EarliestOf(s_request with { IsLate = true, LongestWait = minutesCut * s_minute }, now);

        Assert.Equal(minutesOld * s_minute, now - earliest);
    }

    [Theory]
    [InlineData("us\u00e9", "use\u0301")]
    [InlineData("use\u0301", "us\u00e9")]
    public async Task A_class_is_found_in_either_Unicode_form(string declared, string answered)
    {
        var played = Played(declared);
        await played.PlayAsync(s_minute, s_minute, ("press-1", () => [1, 0]));

        Assert.Null(played.Monitor.Requests.Answer("press-1", answered));
        await played.PlayAsync(s_minute, s_minute);

        Assert.Equal(declared, Assert.Single(await RowsAsync(played)).Class);
        var dataset = Played(answered).Dataset;
        Assert.Equal([0, 1], await new AnswerTelemetry(played.State, dataset).CountAsync(dataset.Classes, null, CancellationToken.None));
    }

    [Fact]
    public async Task An_answer_that_cannot_be_kept_is_refused_on_the_topic_of_its_device()
    {
        var disk = new FullDiskStore();
        var played = new PlayedRun(dataset: Played("worn").Dataset, state: disk);
        await played.PlayAsync(s_minute, s_minute, ("press-1", () => [1, 0]));
        disk.RefusesCommits = true;

        Assert.Null(played.Monitor.Requests.Answer("press-1", "worn"));
        await played.PlayAsync(s_minute, s_minute);

        var refusal = Assert.Single(played.Board.Sent);
        Assert.Equal(("press-1", LiveKind.Refusal), (refusal.Level, refusal.Kind));
        Assert.Contains("\"kind\":\"answer\",\"why\":\"it could not be kept, answer again", refusal.Text, StringComparison.Ordinal);
        Assert.Single(played.Refused);
    }

    private static PlayedRun Played(string fault) =>
        new(
            dataset: new()
            {
                Name = "presses",
                Fields = ["x"],
                Features = ["mean", "std"],
                DeviceLevel = 1,
                Classes = ["good", fault],
            }
        );

    private static Task<IReadOnlyList<LabelledRow>> RowsAsync(PlayedRun played) =>
        new AnswerRows(played.State, "presses", RowForm.Of(played.Dataset)).LearnedAsync(CancellationToken.None);
}
