using static FlameEdge.Tests.Live.Checks.PlayedGear;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>Oil that is 4 degrees too warm stays within its range of 30 degrees. Only the other values show it.</summary>
[Trait("group", "all")]
public sealed class RelationAlarmTests
{
    private readonly PlayedGear _gear = new();

    [Fact]
    public async Task The_alarm_names_the_value_and_what_the_others_predict()
    {
        await _gear.RunAsync(10 * Day);
        Assert.Empty(_gear.Agent.Raised);

        await RaiseAsync();

        var reason = _gear.Alarm!.Because[0];
        Assert.Equal(("oil mean", "relation"), (reason.Value, reason.Check));
        Assert.InRange(reason.Is!.Value - reason.Expected!.Value, 3, 5);
        Assert.InRange(reason.Expected.Value, reason.Usual[0], reason.Usual[1]);
        Assert.Matches(@"^a: unusual for 30 s: oil is [\d.]+, expected [\d.]+ from power and bearing$", _gear.Alarm.Text);
        Assert.True(_gear.Agent.Shown("a")!.Unusual >= 1);
    }

    [Fact]
    public async Task The_alarm_ends_some_hours_after_a_repair()
    {
        await _gear.RunAsync(10 * Day);
        await RaiseAsync();
        await _gear.RunAsync(12 * Hour);

        _gear.Fault = static _ => { };
        await _gear.RunAsync(6 * Hour);
        Assert.True(_gear.Agent.Shown("a") is { Alarm: false, Ended: null });
        await _gear.RunAsync(5 * Day);

        Assert.Single(_gear.Agent.Raised);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_change_becomes_usual_within_two_weeks_unless_people_confirm_it(bool isConfirmed)
    {
        await _gear.RunAsync(10 * Day);
        await RaiseAsync();
        await (isConfirmed ? _gear.AnswerAsync("unusual") : Task.CompletedTask);

        await _gear.RunAsync(Day);
        await _gear.Agent.StartAsync();
        await _gear.RunAsync(13 * Day);

        Assert.Equal(isConfirmed, _gear.Alarm is not null);
        Assert.Equal(isConfirmed ? null : "unchecked", _gear.Agent.Shown("a")?.Ended?.Reason);
        Assert.Single(_gear.Agent.Raised);
    }

    [Fact]
    public async Task After_the_answer_usual_the_alarm_ends_at_once_and_the_new_relation_is_watched()
    {
        await _gear.RunAsync(10 * Day);
        await RaiseAsync();

        await _gear.AnswerAsync("usual");
        Assert.Null(_gear.Alarm);
        await _gear.RunAsync(6 * Day);
        Assert.Single(_gear.Agent.Raised);

        _gear.Fault = static values => values["oil"] += 8;
        await _gear.RunAsync(12 * Hour);
        Assert.Equal("relation", _gear.Alarm?.Because[0].Check);
    }

    [Fact]
    public async Task A_field_that_is_missing_for_a_day_is_left_out()
    {
        await _gear.RunAsync(10 * Day);
        _gear.Fault = static values => values["bearing"] = double.NaN;
        await _gear.RunAsync(3 * Day);
        Assert.Empty(_gear.Agent.Raised);

        _gear.Fault = static values => (values["bearing"], values["oil"]) = (double.NaN, values["oil"] + 4);
        await _gear.RunAsync(12 * Hour);

        Assert.Matches("expected [\\d.]+ from (power|oil)$", _gear.Alarm?.Text);
    }

    [Fact]
    public async Task Missing_values_here_and_there_raise_nothing_and_hide_nothing()
    {
        var count = 0;
        _gear.Fault = values => values[_gear.Dataset.Fields[count % 3]] += count++ % 5 == 0 ? double.NaN : 0;
        await _gear.RunAsync(10 * Day);
        Assert.Empty(_gear.Agent.Raised);

        _gear.Fault += static values => values["oil"] += 4;
        await _gear.RunAsync(12 * Hour);

        Assert.Equal(("oil mean", "relation"), (_gear.Alarm?.Because[0].Value, _gear.Alarm?.Because[0].Check));
    }

    [Fact]
    public async Task An_alarm_goes_on_after_a_silence_if_its_cause_is_still_there()
    {
        await _gear.RunAsync(10 * Day);
        await RaiseAsync();
        var first = _gear.Alarm!;

        await _gear.Agent.PlayAsync(10 * Hour, Hour);
        Assert.Equal("silent", _gear.Alarm?.Kind);
        Assert.Null(_gear.Agent.Shown("a")!.Unusual);
        await _gear.RunAsync(Hour);

        Assert.Equal((first.Id, first.Text), (_gear.Alarm?.Id, _gear.Alarm?.Text));
    }

    [Fact]
    public async Task A_further_check_posts_the_same_alarm_anew_with_its_own_text()
    {
        await _gear.RunAsync(10 * Day);
        await RaiseAsync();
        var first = _gear.Alarm!;
        await _gear.RunAsync(2 * Hour);

        _gear.Fault += static values => values["bearing"] = 200;
        await _gear.RunAsync(Hour);

        Assert.Equal((first.Id, first.Time), (_gear.Alarm!.Id, _gear.Alarm.Time));
        Assert.InRange((_gear.Alarm.Renewed!.Value - first.Time).TotalHours, 2, 3);
        Assert.Contains("bearing mean is 200", _gear.Alarm.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_check_that_is_not_chosen_raises_nothing()
    {
        var gear = new PlayedGear(new() { Checks = ["range", "record", "stuck"] });
        await gear.RunAsync(10 * Day);

        gear.Fault = static values => values["oil"] += 4;
        await gear.RunAsync(Day);
        Assert.Empty(gear.Agent.Raised);

        Assert.Null(gear.Agent.Monitor.Requests.Command("a", "test"));
        await gear.Agent.TurnAsync();
        Assert.Equal(["stuck", "record", "range"], gear.Alarm!.Checks!);
    }

    private async Task RaiseAsync()
    {
        _gear.Fault = static values => values["oil"] += 4;
        for (var windows = 0; windows < 36 && _gear.Alarm is null; windows++)
        {
            await _gear.RunAsync(Hour / 3);
        }

        Assert.Equal("unusual", _gear.Alarm?.Kind);
    }
}
