using FlameEdge.Live;
using FlameEdge.Models;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Time accepts no gross change, and the checks do not learn one. The freezer's usual range is about 0.75 degrees wide.</summary>
[Trait("group", "all")]
public sealed class GrossChangeTests
{
    private const double Cold = -20;
    private const double Warm = 21;

    private readonly PortableRandom _random = new(1);
    private PlayedAgent _agent = Freezer("24h");
    private double _power = 300;

    [Theory]
    [InlineData("24h", 1.5, 0)]
    [InlineData("24h", 20, 0)]
    [InlineData("24h", 20, 7)]
    [InlineData("24h", 20, 120)]
    [InlineData("1h", 10, 0)]
    [InlineData("never", 10, 120)]
    public async Task A_thawed_freezer_is_in_alarm_a_month_later_and_sound_after_its_repair(string accept, double cold, double thawing)
    {
        _agent = Freezer(accept);
        await PlayAsync(cold, Cold);
        await PlayAsync(thawing, days => Cold + ((Warm - Cold) * days / thawing));
        await PlayAsync(15, Warm);
        await _agent.StartAsync();
        await PlayAsync(16, Warm);

        var reason = _agent.Alarm("a")?.Because[0];
        Assert.Equal(("temp mean", "level"), (reason?.Value, reason?.Check));
        Assert.InRange(reason?.Usual[1] ?? 0, Cold, Cold + 4);
        Assert.Equal(accept != "never", _agent.Alarm("a")?.Text.EndsWith(CauseText.Waiting, StringComparison.Ordinal));

        await PlayAsync(thawing > 7 ? 3 : 0.5, Cold);
        Assert.Empty(_agent.Kinds());
    }

    [Fact]
    public async Task The_first_message_waits_for_an_answer_and_a_second_thaw_is_found_at_once()
    {
        await PlayAsync(10, Cold);
        await PlayAsync(0.05, Warm);
        Assert.EndsWith(CauseText.Waiting, _agent.Alarm("a")?.Text, StringComparison.Ordinal);

        await PlayAsync(20, Warm);
        await PlayAsync(1, Cold);
        Assert.True(_agent.Shown("a") is { Alarm: false, Ended: null });
        await PlayAsync(0.05, Cold + 3);
        Assert.Equal(["unusual"], _agent.Kinds());
    }

    [Fact]
    public async Task Small_steps_are_accepted_until_they_add_up()
    {
        await PlayAsync(10, Cold);
        await PlayAsync(3, Cold + 1.9);
        Assert.Equal("accepted", _agent.Shown("a")?.Ended?.Reason);

        for (var step = 2; step <= 8; step++)
        {
            await PlayAsync(8, Cold + (1.9 * step));
        }

        Assert.EndsWith(CauseText.Waiting, _agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_gross_level_in_each_shift_is_not_accepted()
    {
        await PlayAsync(9, Cold);
        await PlayAsync(28.5, _ => _agent.IsShift() ? Warm : Cold);

        Assert.Equal(["unusual"], _agent.Kinds());
        Assert.NotEqual("accepted", _agent.Shown("a")?.Ended?.Reason);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3, 4)]
    [InlineData(1.5, 2)]
    public async Task One_step_of_a_constant_value_is_accepted(double before, double after)
    {
        await _agent.PlayAsync(5 * Day, 30 * Minute, () => _agent.Say($"'temp':{before}"));
        await _agent.PlayAsync(Hour * 2, 30 * Minute, () => _agent.Say($"'temp':{after}"));
        Assert.Equal(["unusual"], _agent.Kinds());

        await _agent.PlayAsync(2 * Day, 30 * Minute, () => _agent.Say($"'temp':{after}"));
        Assert.Empty(_agent.Kinds());
    }

    [Theory]
    [InlineData(0.3)]
    [InlineData(3)]
    [InlineData(20)]
    public async Task An_answer_ends_the_hold_and_can_be_taken_back(double days)
    {
        await PlayAsync(10, Cold);
        await PlayAsync(days, 4);
        Assert.Null(_agent.Monitor.Requests.Answer("a", "usual"));
        await PlayAsync(0.1, 4);
        Assert.Equal("answered", _agent.Shown("a")?.Ended?.Reason);
        await _agent.StartAsync();
        await PlayAsync(3, 4);
        Assert.Single(_agent.Ended);
        Assert.Empty(_agent.Kinds());

        Assert.Null(_agent.Monitor.Requests.Answer("a", "unusual"));
        await PlayAsync(3, 4);
        Assert.Equal(["unusual"], _agent.Kinds());
    }

    [Fact]
    public async Task A_false_alarm_for_an_open_door_does_not_make_a_thaw_small()
    {
        await PlayAsync(10, Cold);
        await PlayAsync(0.2, static days => Cold + 3 + (60 * days));
        Assert.Null(_agent.Monitor.Requests.Answer("a", "usual"));
        await PlayAsync(1, Cold);
        await PlayAsync(5, Warm);

        Assert.EndsWith(CauseText.Waiting, _agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0.1, 2, 10)]
    [InlineData(0.1, 30, 13)]
    [InlineData(0.5, 2, 10)]
    [InlineData(0.5, 30, 10)]
    public async Task The_answer_to_a_defrost_does_not_make_a_thaw_usual(double answerAfter, double pause, double thawed)
    {
        await PlayAsync(10, Cold);
        await PlayAsync(0.05, 10);
        var answer = $$"""{"class":"usual","id":"{{_agent.Alarm("a")?.Id}}"}""";
        await PlayAsync(answerAfter, static days => days < 0.3 ? 10 : Cold);
        Assert.Null(_agent.Monitor.Requests.Answer("a", answer));
        await PlayAsync(pause, days => answerAfter + days < 0.3 ? 10 : Cold);
        await _agent.RestartAsync();
        await PlayAsync(0.3, 10);
        Assert.Empty(_agent.Kinds());

        await PlayAsync(1, Cold);
        await PlayAsync(10, thawed);
        Assert.EndsWith(CauseText.Waiting, _agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_season_after_an_accepted_set_point_is_not_gross()
    {
        await PlayAsync(10, Cold);
        await PlayAsync(150, static days => Cold + 1.5 + (0.04 * days));

        Assert.NotEmpty(_agent.Ended);
        Assert.All(_agent.Raised, static raised => Assert.DoesNotContain("too large", raised.Alarm.Text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("usual")]
    public async Task A_fault_of_another_value_reaches_the_webhook_during_a_hold_and_its_end_leaves_the_hold(string? answer)
    {
        await PlayAsync(10, Cold);
        await using var webhook = await _agent.NotifyAsync();
        await PlayAsync(3, Warm);
        _power = 340;
        await PlayAsync(0.2, Warm);
        Assert.Matches(
            @"^began a: unusual for \d+ min: temp.*\nchanged a: unusual for \d+ min: power.*$",
            string.Join('\n', await webhook.LinesAsync())
        );
        _agent.Notifier = null;
        await _agent.StartAsync();
        Assert.Contains("; also temp mean is 2", _agent.Alarm("a")?.Text, StringComparison.Ordinal);

        Assert.Null(answer is null ? null : _agent.Monitor.Requests.Answer("a", answer));
        await PlayAsync(3, Warm);
        Assert.Equal("temp mean", _agent.Alarm("a")?.Because[0].Value);
        Assert.DoesNotContain("power", _agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    private static PlayedAgent Freezer(string acceptAfter) => Of(Measuring("'temp','power'"), $"'alarm':{{'acceptAfter':'{acceptAfter}'}}");

    private Task PlayAsync(double days, double level) => PlayAsync(days, _ => level);

    private Task PlayAsync(double days, Func<double, double> level)
    {
        var start = _agent.Time.Elapsed;
        return _agent.PlayAsync(days * Day, 30 * Minute, () =>
        {
            var temp = level((_agent.Time.Elapsed - start).TotalDays) + _random.Uniform(-0.4f, 0.4f);
            _agent.Say($"'temp':{temp},'power':{_power + _random.Uniform(-5, 5)}");
        });
    }
}
