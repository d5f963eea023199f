using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>Answers about raw samples, which a restart has removed from memory.</summary>
public sealed class RawAnswerTests
{
    private static readonly TelemetrySettings s_motors = new()
    {
        Name = "motors",
        Filter = "motors/+",
        DeviceLevel = 1,
        Fields = ["x"],
        Features = ["samples"],
        Window = new() { Samples = 4 },
        Classes = ["ok", "worn", "loose"],
    };

    private readonly PlayedAgent _agent = new(s_motors, new() { Dataset = "motors", SilentAfter = "never" });
    private int _sent;

    [Theory]
    [InlineData("worn")]
    [InlineData("loose")]
    public async Task A_second_answer_takes_over_the_stored_rows(string name)
    {
        await PlayAsync();
        var first = await AnswerAsync("worn");
        await RestartAsync();

        var second = await AnswerAsync(name);

        Assert.Equal(45, first.Count);
        Assert.Equal(first.Select(static row => row.Values), second.Select(static row => row.Values));
        Assert.All(second, row => Assert.Equal(name, row.Class));
        Assert.True(_agent.Shown("m1")?.Answer is { Rows: 45, Hint: null });
    }

    [Fact]
    public async Task An_answer_without_samples_keeps_the_features_and_says_so()
    {
        await PlayAsync();
        await RestartAsync();

        Assert.Empty(await AnswerAsync("worn"));

        var answers = await new AnswerRows(_agent.State, "motors", RowForm.Of(s_motors.Watched())).AllAsync(CancellationToken.None);
        Assert.Equal(_agent.Shown("m1")?.Answer?.Rows, Assert.Single(answers).Windows.Count);
        Assert.Contains("no raw samples are left of that time of 'worn'", _agent.Shown("m1")?.Answer?.Hint, StringComparison.Ordinal);
        Assert.DoesNotContain(_agent.Board.Sent, static sent => sent.Kind == LiveKind.Refusal);
    }

    [Fact]
    public async Task Labels_stay_when_the_dataset_changes_to_features()
    {
        await PlayAsync();
        await AnswerAsync("worn");
        var features = new TelemetrySettings
        {
            Fields = ["x"],
            Features = ["max", "mean"],
            Window = new() { Samples = 4 },
        };

        var rows = await new AnswerRows(_agent.State, "motors", RowForm.Of(features)).LearnedAsync(CancellationToken.None);

        Assert.Equal(45, rows.Count);
        Assert.Equal([8, 6.5f], rows[1].Values);
    }

    [Fact]
    public async Task Rows_without_samples_do_not_crowd_out_those_with_samples()
    {
        var rows = new AnswerRows(_agent.State, "motors", RowForm.Of(s_motors)) { Watched = RowForm.Of(s_motors.Watched()) };
        foreach (var samples in new[] { new float[4], null, null })
        {
            var from = _agent.Time.GetUtcNow();
            _agent.Time.Advance(TimeSpan.FromHours(1));
            await rows.PutAsync(
                new("m1", from, from.AddSeconds(200), []) { Class = "worn" },
                [.. Enumerable.Range(0, 200).Select(at => new HistoryRow(from.AddSeconds(at), new float[5], false) { Samples = samples })],
                CancellationToken.None
            );
        }

        Assert.Equal([200, 100, 100], (await rows.OfDeviceAsync("m1", CancellationToken.None)).Select(static one => one.Times.Length));
    }

    private Task PlayAsync() =>
        _agent.PlayAsync(TimeSpan.FromMinutes(3), TimeSpan.FromSeconds(1), () => _agent.Send("motors/m1", $$"""{"x":{{++_sent}}}"""));

    private async Task RestartAsync()
    {
        await _agent.StopAsync();
        await _agent.StartAsync();
    }

    private async Task<IReadOnlyList<LabelledRow>> AnswerAsync(string name)
    {
        Assert.Null(
            _agent.Monitor.Requests.Answer("m1", $$"""{"from":"2026-03-02T00:00:00Z","to":"2026-03-02T00:03:00Z","class":"{{name}}"}""")
        );
        await _agent.PlayAsync(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(5));
        return await new AnswerRows(_agent.State, "motors", RowForm.Of(s_motors)).LearnedAsync(CancellationToken.None);
    }
}
