using static FlameEdge.Tests.Live.Answers.PlayedSaw;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>An answer can also label an equally long time before it.</summary>
public sealed class TimeBeforeTests
{
    [Theory]
    [InlineData(200, 58)]
    [InlineData(40, 20)]
    [InlineData(0, 0)]
    public async Task The_state_confirms_both_classes_also_after_a_second_click(int healthySeconds, int healthyRows)
    {
        var saw = await StartAsync();
        await saw.PlayAsync(healthySeconds, Healthy);
        var from = saw.Now + Step;
        await saw.PlayAsync(116, Worn);
        var to = saw.Now;

        for (var click = 0; click < 2; click++)
        {
            Assert.Null(await saw.AnswerAsync($$"""{"from":"{{from:O}}","to":"{{to:O}}","class":"bearing","add":true,"before":"ok"}"""));

            var kept = saw.State.Answer!;
            var rows = await saw.RowsAsync();
            Assert.Equal(("bearing", 58, "ok", healthyRows), (kept.Class, kept.Rows, kept.Before, kept.BeforeRows));
            Assert.Equal((from, to), (kept.From, kept.To));
            Assert.Equal((58, healthyRows), (rows["bearing"].Count(), rows["ok"].Count()));
            Assert.All(rows["ok"], static vibration => Assert.InRange(vibration, 1.7, 1.9));
        }
    }

    [Theory]
    [InlineData("idle")]
    [InlineData("bearing")]
    [InlineData("unusual")]
    public async Task Earlier_answers_stay(string earlier)
    {
        var saw = await StartAsync(["ok", "idle", "bearing"], static settings => settings.Alarm.Classes = ["bearing"]);
        await saw.PlayAsync(20, Healthy);
        var from = saw.Now + Step;
        await saw.PlayAsync(10, 0);
        var to = saw.Now;
        await saw.PlayAsync(10, Healthy);
        var fault = saw.Now + Step;
        await saw.PlayAsync(26, Worn);
        Assert.Null(await saw.AnswerAsync($$"""{"from":"{{from:O}}","to":"{{to:O}}","class":"{{earlier}}"}"""));

        Assert.Null(await saw.AnswerAsync($$"""{"from":"{{fault:O}}","class":"bearing","before":"ok"}"""));

        var rows = await saw.RowsAsync();
        Assert.Equal(13 - 5, rows["ok"].Count());
        Assert.All(rows["ok"], static vibration => Assert.InRange(vibration, 1.7, 1.9));
        Assert.Equal(earlier == "unusual" ? 0 : 5, rows[earlier].Count(static vibration => vibration < 1));
    }

    [Theory]
    [InlineData("bearing")]
    [InlineData("fine")]
    public async Task Only_a_known_class_without_an_alarm_can_come_before(string before)
    {
        var saw = await StartAsync(["ok", "bearing"]);
        await saw.PlayAsync(4, Healthy);

        Assert.Contains("'before'", await saw.AnswerAsync($$"""{"class":"bearing","before":"{{before}}"}"""), StringComparison.Ordinal);
    }
}
