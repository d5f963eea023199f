using FlameEdge.Live.History;
using FlameEdge.Live.Running;
using FlameEdge.Live.Samples;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Samples;

/// <summary>Answers that come when the raw samples of their time have left the memory.</summary>
public sealed class LateAnswerTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private readonly PlayedMotor _motor = new();

    private PlayedAgent Agent => _motor.Agent;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_answer_after_a_restart_gets_the_samples_of_the_fault_and_of_the_time_before(bool isKilled)
    {
        var question = await FaultAsync();
        await (isKilled ? Task.CompletedTask : Agent.StopAsync());
        Agent.Time.Advance(TimeSpan.FromHours(8));
        await Agent.StartAsync();

        await _motor.AnswerAsync($$"""{"id":"{{question}}","class":"worn","before":"ok"}""");

        var rows = await _motor.RowsAsync();
        Assert.Equal([("ok", 40), ("worn", 40)], rows.CountBy(static row => row.Class).Select(static one => (one.Key, one.Value)).Order());
        Assert.All(rows, static row => Assert.Equal(row.Class == "worn", row.Values.Max() > 3));
        Assert.True(Agent.Shown("m1")?.Answer is { Rows: >= 40, Hint: null });
    }

    [Fact]
    public async Task Rows_with_and_without_samples_are_one_label()
    {
        var question = await FaultAsync();
        await Agent.StartAsync();

        await _motor.AnswerAsync($$"""{"id":"{{question}}","class":"worn"}""");

        var parts = await new AnswerRows(Agent.State, "motors", RowForm.Of(_motor.Dataset)).OfDeviceAsync("m1", CancellationToken.None);
        Assert.Equal(2, parts.Count);
        var label = Assert.Single(GivenLabels.Of(parts, DateTimeOffset.MinValue, DateTimeOffset.MaxValue));
        Assert.Equal(Agent.Shown("m1")?.Answer?.Rows, label.Rows);
    }

    [Fact]
    public async Task A_lasting_fault_is_stored_once_also_across_a_restart()
    {
        await FaultAsync(isOver: false);
        await Agent.StopAsync();
        var stored = await PartsAsync();

        await Agent.StartAsync();
        await _motor.PlayAsync(TimeSpan.FromMinutes(11), 10 * s_second, PlayedMotor.Worn);

        Assert.NotEmpty(stored);
        Assert.Equal(stored, await PartsAsync());
    }

    [Fact]
    [Trait("group", "all")]
    public async Task An_alarm_keeps_samples_for_an_answer_after_six_hours()
    {
        var minute = TimeSpan.FromMinutes(1);
        await _motor.PlayAsync(TimeSpan.FromHours(26), minute);
        var from = Agent.Time.GetUtcNow() + s_second;
        await _motor.PlayAsync(TimeSpan.FromHours(1), minute, PlayedMotor.Worn);
        var to = Agent.Time.GetUtcNow();
        Assert.NotNull(Agent.Alarm("m1"));
        await _motor.PlayAsync(TimeSpan.FromHours(7), 10 * minute);

        await _motor.AnswerAsync($$"""{"from":"{{from:O}}","to":"{{to:O}}","class":"worn"}""");

        Assert.InRange((await _motor.RowsAsync()).Count, IncidentSamples.Windows, 60);
    }

    [Fact]
    public async Task Samples_go_after_seven_days()
    {
        await FaultAsync();
        Agent.Time.Advance(TimeSpan.FromDays(6.9));
        await Agent.TurnAsync();
        Assert.NotEmpty(await PartsAsync());

        Agent.Time.Advance(TimeSpan.FromDays(0.2));
        await Agent.TurnAsync();

        Assert.Empty(await PartsAsync());
    }

    [Fact]
    public async Task Samples_go_with_their_device()
    {
        await FaultAsync();

        Assert.Null(Agent.Monitor.Requests.Command("m1", "forget"));
        await Agent.TurnAsync();
        await Agent.StopAsync();

        Assert.Empty(await PartsAsync());
    }

    [Fact]
    public async Task The_oldest_samples_make_room_within_eight_megabytes()
    {
        var form = new RowForm(["x"], "|65536") { Samples = 65_536 };
        var store = new SampleStore(Agent.State, "motors");
        for (var incident = 0; incident < 8; incident++)
        {
            var time = DateTimeOffset.UnixEpoch.AddDays(incident);
            HistoryRow[] rows = [.. Enumerable.Repeat(new HistoryRow(time, [], true) { Samples = new float[form.Length] }, 4)];
            await store.AddAsync(new("m1", $"{incident}", time, time), form, [], rows, CancellationToken.None);
        }

        // A part has 1 MB of samples, which are 1.33 MB as text.
        var kept = await new SampleStore(Agent.State, "motors").ListAsync(CancellationToken.None);
        Assert.Equal(["3", "4", "5", "6", "7"], kept.Select(static entry => entry.Period));
        Assert.InRange((await PartsAsync()).Sum(static part => part.Length), 6 << 20, 8 << 20);
    }

    [Fact]
    public async Task A_damaged_part_leaves_the_answer_its_features()
    {
        var question = await FaultAsync();
        foreach (var (key, _) in await Agent.State.ListAsync(SampleStore.Collection, CancellationToken.None))
        {
            await Agent.State.CommitAsync([new(SampleStore.Collection, key, """{"level":"m1"}"""u8.ToArray())], CancellationToken.None);
        }

        await Agent.StartAsync();
        await _motor.AnswerAsync($$"""{"id":"{{question}}","class":"worn"}""");

        Assert.Empty(await _motor.RowsAsync());
        Assert.True(Agent.Shown("m1")?.Answer is { Rows: > 0, Hint: not null });
    }

    // Returns the id of the question about the fault.
    private async Task<string?> FaultAsync(bool isOver = true)
    {
        await _motor.PlayAsync(TimeSpan.FromMinutes(3), s_second);
        await _motor.PlayAsync(TimeSpan.FromMinutes(6), s_second, PlayedMotor.Worn);
        var question = Agent.Shown("m1")?.Question;
        Assert.NotNull(question);
        await _motor.PlayAsync(TimeSpan.FromMinutes(isOver ? 1 : 0), s_second);
        return question;
    }

    private async Task<List<byte[]>> PartsAsync() =>
        [.. (await Agent.State.ListAsync(SampleStore.Collection, CancellationToken.None)).Select(static part => part.Value)];
}
