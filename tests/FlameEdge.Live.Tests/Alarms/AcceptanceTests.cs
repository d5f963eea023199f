using FlameEdge.Models;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>A new level becomes usual, and a fault does not.</summary>
[Trait("group", "all")]
public sealed class AcceptanceTests
{
    private readonly PlayedAgent _agent = Of(
        $"{Measuring("'oil'")},'states':['trip']",
        "'alarm':{'acceptAfter':'24h','when':{'trip':[1]}}"
    );
    private readonly PortableRandom _random = new(1);

    [Fact]
    public async Task A_step_on_Friday_evening_is_a_question_on_Monday_and_can_be_taken_back()
    {
        await PlayAsync(11.75, static _ => 50);
        await PlayAsync(0.9, static _ => 52);
        Assert.EndsWith("counts as usual after 24 h unless you answer 'unusual'", _agent.Alarm("a")?.Text, StringComparison.Ordinal);

        await using (var webhook = await _agent.NotifyAsync())
        {
            await PlayAsync(0.3, static _ => 52);
            Assert.StartsWith(
                "ended a: oil went from 50 to 52, and the new level now counts as usual",
                (await webhook.LinesAsync())[^1],
                StringComparison.Ordinal
            );
        }

        _agent.Notifier = null;
        await _agent.StartAsync();
        await PlayAsync(1.6, static _ => 52);
        Assert.True(_agent.Shown("a") is { Alarm: false, Question: not null });

        Assert.Null(_agent.Monitor.Requests.Answer("a", "unusual"));
        await PlayAsync(5, static _ => 52);
        Assert.Equal(["unusual"], _agent.Kinds());
        await PlayAsync(0.5, static _ => 50);
        Assert.True(_agent.Shown("a") is { Alarm: false, Ended: null });
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(24, true)]
    public async Task The_question_about_a_thawed_freezer_stays_until_an_answer_or_the_repair(int daysThawed, bool isAnswered)
    {
        await PlayAsync(10, Cycle);
        await PlayAsync(daysThawed - 0.5, static _ => 21);
        await _agent.StartAsync();
        await PlayAsync(0.5, static _ => 21);
        Assert.True(_agent.Shown("a") is { Alarm: false, Question: not null });

        Assert.Null(isAnswered ? _agent.Monitor.Requests.Answer("a", "unusual") : null);
        await PlayAsync(9, days => isAnswered ? 21 : Cycle(days));
        Assert.Equal(isAnswered, _agent.Alarm("a") is not null);
        Assert.Null(_agent.Shown("a")?.Question);

        static double Cycle(double days) => -20 + (4 * Math.Sin(2 * Math.PI * 7 * days));
    }

    [Theory]
    [InlineData("unusual", 0)]
    [InlineData(null, 1)]
    public async Task What_a_person_or_the_device_calls_a_fault_is_never_accepted(string? answer, int trip)
    {
        await PlayAsync(3, static _ => 50);
        await PlayAsync(0.2, static _ => 52);
        _agent.Say($"'trip':{trip}");
        Assert.Null(answer is null ? null : _agent.Monitor.Requests.Answer("a", answer));
        await PlayAsync(1, static _ => 52);
        await _agent.StartAsync();
        await PlayAsync(4, static _ => 52);

        Assert.Contains("unusual", _agent.Kinds());
        Assert.DoesNotContain("counts as usual", _agent.Shown("a")?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(70, 0.1)]
    [InlineData(70, 0.95)]
    [InlineData(51, 0.95)]
    public async Task An_acknowledged_alarm_lasts_for_weeks_until_the_repair(double level, double daysUnseen)
    {
        await PlayAsync(4, static _ => 50);
        await PlayAsync(daysUnseen, _ => level);
        Assert.Null(_agent.Monitor.Requests.Command("a", "acknowledge"));
        await PlayAsync(7, _ => level);
        await _agent.StartAsync();
        await PlayAsync(14, _ => level);

        Assert.Empty(_agent.Ended);
        Assert.NotNull(_agent.Alarm("a")?.Acknowledged);
        Assert.DoesNotContain("counts as usual", _agent.Shown("a")?.Text, StringComparison.Ordinal);

        await PlayAsync(1, static _ => 50);
        Assert.True(_agent.Shown("a") is { Alarm: false, Ended: null });
    }

    [Fact]
    public async Task A_value_that_still_moves_away_is_accepted_only_when_it_has_come_to_rest()
    {
        await PlayAsync(4, static _ => 5);
        await PlayAsync(2, static days => 5.3 + (0.3 * days));
        Assert.Empty(_agent.Ended);

        await PlayAsync(2, static _ => 5.9);
        Assert.Equal("accepted", _agent.Shown("a")?.Ended?.Reason);
    }

    [Theory]
    [InlineData(0, 50, 10, false)]
    [InlineData(9, 50, 25, true)]
    [InlineData(4, 2, 2, false)]
    [InlineData(10, 2, 4, true)]
    [InlineData(0, 2, 30, true)]
    [InlineData(8, 50, -15, false)]
    public async Task A_bearing_that_worsens_for_four_weeks_is_in_alarm_at_their_end(
        int soundDays,
        double sound,
        double change,
        bool hasShifts
    )
    {
        await PlayAsync(soundDays, _ => AtWork(sound));
        await PlayAsync(14, days => AtWork(sound + (change * days / 28)));
        await _agent.StartAsync();
        await PlayAsync(14, days => AtWork(sound + (change * (14 + days) / 28)));
        Assert.Equal(["unusual"], _agent.Kinds());

        await PlayAsync(6, _ => AtWork(sound));
        Assert.Empty(_agent.Kinds());

        double AtWork(double level) => hasShifts && !_agent.IsShift() ? sound / 4 : level * _random.Uniform(0.97f, 1.03f);
    }

    private Task PlayAsync(double days, Func<double, double> level)
    {
        var start = _agent.Time.Elapsed;
        return _agent.PlayAsync(days * Day, 30 * Minute, () =>
            _agent.Say($"'oil':{level((_agent.Time.Elapsed - start).TotalDays) + _random.Uniform(-0.1f, 0.1f)}")
        );
    }
}
