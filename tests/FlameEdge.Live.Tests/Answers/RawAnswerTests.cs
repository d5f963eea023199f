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
    }

    [Fact]
    public async Task An_answer_without_a_row_says_why()
    {
        await PlayAsync();
        await RestartAsync();

        Assert.Empty(await AnswerAsync("worn"));

        var refusal = Assert.Single(_agent.Board.Sent, static sent => sent.Kind == LiveKind.Refusal);
        Assert.Contains("raw samples are kept only in memory", refusal.Text, StringComparison.Ordinal);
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
        await _agent.TurnAsync();
        return await new AnswerRows(_agent.State, "motors", RowForm.Of(s_motors)).LearnedAsync(CancellationToken.None);
    }
}
