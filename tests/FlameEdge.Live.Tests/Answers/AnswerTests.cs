using FlameEdge.Channels;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>What people say a device showed, from any MQTT client, for a moment or for a whole period.</summary>
public sealed class AnswerTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("""{"from":"2026-03-02T01:00:00Z","to":"2026-03-02T01:30:00Z","class":"bearing"}""")]
    [InlineData("""{ "class": "Bearing", "from": "2026-03-02T02:00+01:00", "to": "2026-03-01T20:30:00-05:00" }""")]
    public async Task A_period_gets_a_class_from_the_history(string text)
    {
        var played = await HoursAsync(3);

        Assert.Null(played.Monitor.Requests.Answer("press-1", text));
        await played.PlayAsync(s_minute, s_minute);

        var rows = await RowsOf(played).LearnedAsync(CancellationToken.None);
        Assert.Equal(
            Enumerable.Range(60, 31).Select(static minute => ((float)minute, "bearing")),
            rows.Select(static row => (row.Values[0], row.Class))
        );
        Assert.Empty(played.Refused);
    }

    [Fact]
    public async Task A_word_labels_the_present_and_a_later_answer_takes_its_place()
    {
        var played = await HoursAsync(1);

        Assert.Null(played.Monitor.Requests.Answer("press-1", "\"bearing\""));
        await played.PlayAsync(s_minute, s_minute);
        Assert.Equal(
            [(60f, "bearing")],
            (await RowsOf(played).LearnedAsync(CancellationToken.None)).Select(static row => (row.Values[0], row.Class))
        );

        Assert.Null(played.Monitor.Requests.Answer("press-1", """{"from":"2026-03-02T00:59:00Z","class":"healthy"}"""));
        await played.PlayAsync(s_minute, s_minute);
        Assert.Equal(
            [(59f, "healthy"), (60f, "healthy")],
            (await RowsOf(played).LearnedAsync(CancellationToken.None)).Select(static row => (row.Values[0], row.Class))
        );

        Assert.Null(played.Monitor.Requests.Answer("press-1", """{"from":"2026-03-02T00:00:00Z","class":"usual"}"""));
        await played.PlayAsync(s_minute, s_minute);
        Assert.Empty(await RowsOf(played).LearnedAsync(CancellationToken.None));
    }

    [Fact]
    public async Task A_time_that_nothing_is_known_of_is_refused()
    {
        var played = await HoursAsync(1);

        Assert.Null(
            played.Monitor.Requests.Answer("press-1", """{"from":"2026-02-02T00:00:00Z","to":"2026-02-03T00:00:00Z","class":"healthy"}""")
        );
        await played.PlayAsync(s_minute, s_minute);

        Assert.Contains("nothing is known of the device at that time", Assert.Single(played.Refused), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("press-1", "bering", "did you mean 'bearing'?")]
    [InlineData("press-1", "", "write a class, usual or unusual")]
    [InlineData("press-1", "{\"class\":", "write a class, usual or unusual")]
    [InlineData("press-1", "{\"form\":\"2026-03-02T00:00:00Z\",\"class\":\"bearing\"}", "write a class, usual or unusual")]
    [InlineData("press-1", "{\"class\":null}", "write a class, usual or unusual")]
    [InlineData("press-1", "{\"id\":\"w81\",\"class\":\"bearing\"}", "no question 'w81' is open")]
    [InlineData("press-1", "{\"from\":\"2026-03-02T00:00:00\",\"class\":\"bearing\"}", "with Z or an offset")]
    [InlineData("press-1", "{\"to\":\"2026-03-02T00:00:00Z\",\"class\":\"bearing\"}", "'from' must be")]
    [InlineData("press-1", "{\"from\":\"2027-03-02T00:00:00Z\",\"class\":\"bearing\"}", "in the past")]
    [InlineData("press-9", "bearing", "did you mean 'press-1'?")]
    [InlineData("all", "bearing", "no device has an alarm")]
    public async Task What_is_no_answer_is_refused_with_what_would_be(string device, string text, string why)
    {
        var played = await HoursAsync(1);

        Assert.Contains(why, played.Monitor.Requests.Answer(device, text), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Behaviour_that_was_called_usual_by_mistake_can_be_called_unusual()
    {
        var played = new PlayedRun(
            new()
            {
                Dataset = "presses",
                SilentAfter = "1h",
                Alarm = new() { RaiseAfter = "2m", ClearAfter = "2m" },
            },
            Presses()
        );
        var random = new Random(1);
        float[] Usual() => [1 + (float)(random.NextDouble() * 0.1), 0.1f];
        float[] Worn() => [2 + (float)(random.NextDouble() * 0.1), 0.1f];
        await played.PlayAsync(TimeSpan.FromDays(2), s_minute, ("press-1", Usual));
        await played.PlayAsync(5 * s_minute, s_minute, ("press-1", Worn));
        Assert.Contains("unusual", played.Board.Retained[("press-1", LiveKind.Alarm)], StringComparison.Ordinal);

        Assert.Null(played.Monitor.Requests.Answer("press-1", "usual"));
        await played.PlayAsync(30 * s_minute, s_minute, ("press-1", Worn));
        Assert.DoesNotContain(("press-1", LiveKind.Alarm), played.Board.Retained.Keys);

        Assert.Null(played.Monitor.Requests.Answer("press-1", """{"from":"2026-03-04T00:00:00Z","class":"unusual"}"""));
        await played.PlayAsync(5 * s_minute, s_minute, ("press-1", Worn));
        Assert.Contains("unusual", played.Board.Retained[("press-1", LiveKind.Alarm)], StringComparison.Ordinal);
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(null, false)]
    [InlineData("unusual", true)]
    public async Task Unusual_behaviour_becomes_usual_by_itself_unless_people_have_judged_it(string? answer, bool isAlarm)
    {
        var played = new PlayedRun(
            new()
            {
                Dataset = "presses",
                SilentAfter = "1h",
                Alarm = new()
                {
                    RaiseAfter = "2m",
                    ClearAfter = "2m",
                    AcceptAfter = "1h",
                },
            },
            Presses()
        );
        var random = new Random(1);
        await played.PlayAsync(TimeSpan.FromDays(2), s_minute, ("press-1", () => [1 + (float)(random.NextDouble() * 0.1), 0.1f]));
        await played.PlayAsync(5 * s_minute, s_minute, ("press-1", () => [1.4f, 0.1f]));
        Assert.Contains(("press-1", LiveKind.Alarm), played.Board.Retained.Keys);

        if (answer is not null)
        {
            Assert.Null(played.Monitor.Requests.Answer("press-1", answer));
        }

        await played.PlayAsync(TimeSpan.FromHours(2), s_minute, ("press-1", () => [1.4f, 0.1f]));
        Assert.Equal(isAlarm, played.Board.Retained.ContainsKey(("press-1", LiveKind.Alarm)));
    }

    private static TelemetrySettings Presses() =>
        new()
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean", "std"],
            DeviceLevel = 1,
            Classes = ["healthy", "bearing"],
        };

    // The first value is the minute.
    private static async Task<PlayedRun> HoursAsync(int hours)
    {
        var played = new PlayedRun(dataset: Presses());
        var minute = 0;
        await played.PlayAsync(TimeSpan.FromHours(hours), s_minute, ("press-1", () => [++minute, 0]), ("press-2", () => [-1, 0]));
        return played;
    }

    private static AnswerRows RowsOf(PlayedRun played) => new(played.State, "presses", RowForm.Of(played.Dataset));
}
