using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Live;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Tests.Live;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A monitor with default settings whose model is a live site, on machines with one mode and with two.</summary>
[Trait("group", "all")]
public sealed class BorrowedAlarmTests
{
    private static readonly TimeSpan s_quick = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_slow = TimeSpan.FromMinutes(10);
    private readonly PlayedRun _played = new(
        new() { Dataset = "plant", Model = "plant" },
        new()
        {
            Name = "plant",
            Fields = [.. Fields],
            Features = ["mean"],
            DeviceLevel = 1,
            Classes = [.. TestSite.Classes],
        }
    );

    private readonly TestSite _site;
    private readonly HashSet<string> _classAlarms = [];

    public BorrowedAlarmTests()
    {
        _site = new(1, time: _played.Time);
        _played.Learner = _site.Rows;
    }

    private LiveAlarm? Alarm =>
        _played.Board.Retained.TryGetValue((TestSite.Device, LiveKind.Alarm), out var json)
        && JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm) is { Kind: "class" } alarm
            ? alarm
            : null;

    [Fact]
    public async Task A_borrowed_fault_is_a_warning_until_a_label_confirms_it()
    {
        await PlayAsync(30, s_quick, Healthy);
        _site.Borrow(TestSite.Knowing(0, 30));

        await PlayAsync(20, s_quick, Leak);
        var warning = Alarm!;
        Assert.Equal(("comp: looks like leak, known from box-0: amps up, bar down", "warning"), (warning.Text, warning.Severity));

        // The fault has then lasted ten times as long as the healthy time.
        await PlayAsync(300, s_quick, Leak);
        Assert.Equal(warning.Text, Alarm?.Text);

        await AnswerAsync("leak");
        await PlayAsync(2, s_quick, Leak);
        Assert.Equal(("comp: leak for 11 min", "major", warning.Id), (Alarm?.Text, Alarm?.Severity, Alarm?.Id));
    }

    [Fact]
    public async Task Another_mode_raises_no_alarm_in_three_weeks_and_the_fault_is_found_in_both()
    {
        _site.Borrow(TestSite.Knowing(0, 30));
        for (var day = 0; day < 21; day++)
        {
            await PlayAsync(96, s_slow, Healthy);
            await PlayAsync(48, s_slow, HighSpeed);
        }

        Assert.Empty(_classAlarms);
        foreach (var mode in new[] { Healthy, HighSpeed })
        {
            await PlayAsync(20, s_quick, mode, Leak);
            Assert.NotNull(Alarm);
            await PlayAsync(35, s_quick, mode);
            Assert.Null(Alarm);
        }
    }

    [Fact]
    public async Task Where_a_known_mode_looks_like_the_fault_there_are_only_hints_until_a_label_comes()
    {
        for (var day = 0; day < 14; day++)
        {
            // The mode is there from the first hours on, so the monitor learns it as usual.
            await PlayAsync(12, s_slow, Healthy);
            await PlayAsync(20, s_slow, Leak);
            await PlayAsync(112, s_slow, Healthy);
            _site.Borrow(day == 0 ? [TestSite.Knowing(0, 30)] : []);
        }

        Assert.Empty(_classAlarms);
        Assert.Equal("leak", _site.Rows.Name(TestSite.Device, _site.Machine.Window(Leak))?.Hint?.Class);
        Assert.Matches("^needs a label of leak for an alarm: 1. % of the usual windows of comp look like it", _site.Needs);

        await PlayAsync(1, s_quick, Leak, Leak, Leak);
        await AnswerAsync("leak");
        await PlayAsync(20, s_quick, Leak, Leak, Leak);
        Assert.Equal("major", Alarm?.Severity);
    }

    [Theory]
    [InlineData("usual")]
    [InlineData("ok")]
    public async Task A_false_alarm_does_not_return_after_one_answer_and_a_second_answer_removes_the_specialist(string answer)
    {
        await PlayAsync(144, s_slow, Healthy);
        _site.Borrow(TestSite.Knowing(0, 30));
        await PlayAsync(30, s_quick, Leak);
        await AnswerAsync(answer);
        await PlayAsync(60, s_quick, Healthy);
        await PlayAsync(60, s_quick, Leak);
        Assert.Single(_classAlarms);
        Assert.Single(_site.Site.Specialists);

        await PlayAsync(30, s_quick, Leak, Leak, Leak, Leak);
        await AnswerAsync(answer);

        Assert.Equal(2, _classAlarms.Count);
        Assert.Equal(Refusal.Harmful, _site.Verdicts[^1].Refusal);
        Assert.Empty(_site.Site.Specialists);
    }

    [Fact]
    public async Task A_fault_outside_its_range_is_a_question_on_the_first_day()
    {
        await PlayAsync(30, s_quick, Healthy);
        _site.Borrow(TestSite.Knowing(0, 30));

        await PlayAsync(30, s_quick, Leak, HighSpeed);

        Assert.Empty(_classAlarms);
        Assert.Contains("this may be leak, known from box-0", TextOf(LiveKind.Question), StringComparison.Ordinal);
        await AnswerAsync("leak");
        await PlayAsync(20, s_quick, Leak, HighSpeed);
        Assert.Equal("major", Alarm?.Severity);
    }

    [Fact]
    public async Task A_fault_outside_its_range_is_named_in_the_alarm_for_unusual_behaviour()
    {
        await PlayAsync(300, s_slow, Healthy);
        _site.Borrow(TestSite.Knowing(0, 30));

        await PlayAsync(60, s_quick, Leak, HighSpeed);

        Assert.Empty(_classAlarms);
        Assert.Contains("box-0 knows this: leak", TextOf(LiveKind.Alarm), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_says_so_if_no_monitor_uses_it()
    {
        await PlayAsync(30, s_quick, Healthy);
        Assert.False(_site.Rows.IsUnwatched);

        for (var window = 0; window < 20; window++)
        {
            _played.Time.Advance(s_quick);
            _site.Rows.See(TestSite.Device, _site.Machine.Window(Healthy));
        }

        Assert.True(_site.Rows.IsUnwatched);
    }

    private async Task PlayAsync(int windows, TimeSpan step, params float[][] shifts)
    {
        for (; windows > 0; windows--)
        {
            await _played.PlayAsync(step, step, (TestSite.Device, () => Seen(_site.Machine.Window(shifts))));
            _site.Work();
            if (Alarm?.Id is { } id)
            {
                _classAlarms.Add(id);
            }
        }
    }

    private string TextOf(LiveKind kind) => _played.Board.Retained[(TestSite.Device, kind)];

    private float[] Seen(float[] window)
    {
        _site.Rows.See(TestSite.Device, window);
        return window;
    }

    private async Task AnswerAsync(string answer)
    {
        Assert.Null(_played.Monitor.Requests.Answer(TestSite.Device, answer));
        await _played.PlayAsync(s_quick, s_quick);
        _site.Rows.Learn(await new AnswerRows(_played.State, "plant", _played.Monitor.Terms.Form).AllAsync(CancellationToken.None));
        _site.Work();
    }
}
