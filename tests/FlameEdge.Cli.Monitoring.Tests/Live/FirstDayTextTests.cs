using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.Cli.Tests.Live.Devices;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>What <c>live</c> shows of a device whose agent still learns what is usual.</summary>
public sealed class FirstDayTextTests
{
    private readonly DeviceText _text = new(new FakeTimeProvider(new(2026, 3, 1, 13, 0, 0, TimeSpan.Zero)));

    [Theory]
    [InlineData("02T12:59", "learns what is usual, 23 h left")]
    [InlineData("01T13:20", "learns what is usual, 20 min left")]
    [InlineData("05T14:00", "learns what is usual, 4 d left")]
    [InlineData("01T12:00", "learns what is usual")]
    public void People_read_learning_and_scripts_read_ok(string until, string why)
    {
        var device = Of(Learning(until))[0];

        Assert.Equal(why, _text.Why(device));
        Assert.Contains("press-1   learning", Shown(new DeviceTable(_text).Of([device])), StringComparison.Ordinal);
        Assert.Equal("line-1 presses press-1: learning", _text.Line(device));
        Assert.Contains("\"condition\":\"ok\"", DeviceJson.Line(device), StringComparison.Ordinal);
        Assert.True(LiveDevice.Of(device).IsLearning);
    }

    [Fact]
    public void An_alarm_comes_before_learning()
    {
        var device = Of(Learning("02T12:00"), AlarmOf("press-1", "press-1: test alarm"))[0];

        Assert.Equal("line-1 presses press-1: alarm, test alarm", _text.Line(device));
    }

    [Fact]
    public void A_question_about_a_change_shows_the_change_and_no_guess()
    {
        const string Question = """
            {"id":"c1","time":"2026-03-01T12:28:00Z","guess":"unusual","confidence":0,"classes":[],"because":[],
             "text":"x went from 1.8 to 4 at 12:28"}
            """;

        var device = Of(Learning("02T12:00"), Message("press-1", "line-1", LiveKind.Question, Question))[0];

        Assert.Equal("line-1 presses press-1: learning, x went from 1.8 to 4 at 12:28", _text.Line(device));
        Assert.Equal("x went from 1.8 to 4 at 12:28. What is it?", _text.Question(device.Question!.Value));
    }

    [Fact]
    public void An_answer_confirms_the_time_before_it_too() =>
        Assert.Equal(
            "Kept at 1970-01-01 00:00: 58 rows of bearing, 57 of ok.",
            _text.Answer(new("bearing", 58, DateTimeOffset.UnixEpoch) { Before = "ok", BeforeRows = 57 })
        );

    private static LiveMessage Learning(string until) =>
        Message(
            "press-1",
            "line-1",
            LiveKind.State,
            $$"""{"device":"press-1","since":"2026-03-01T12:00:00Z","learningUntil":"2026-03-{{until}}:00Z"}"""
        );
}
