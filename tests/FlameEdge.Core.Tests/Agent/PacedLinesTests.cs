using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tests.Agent;

/// <summary>The clock stands still in these tests, so no pause ends by itself.</summary>
public sealed class PacedLinesTests
{
    private readonly List<AgentEvent> _published = [];
    private readonly TaskCompletionSource _first = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task The_last_lines_of_a_short_worker_are_published()
    {
        await using (var lines = await StartAsync())
        {
            lines.Add(LogLevel.Warning, "last");
        }

        Assert.Equal(["first", "last"], _published.Select(line => line.Text));
    }

    [Fact]
    public async Task Each_line_is_published_or_counted()
    {
        await using (var lines = await StartAsync())
        {
            for (var line = 0; line < 1000; line++)
            {
                lines.Add(LogLevel.Information, "more");
            }
        }

        Assert.Equal(1001, _published.Sum(line => line.Event == "dropped" ? line.Count : 1));
    }

    private async Task<PacedLines> StartAsync()
    {
        var lines = new PacedLines(new WorkerId("trainer_0"), PublishAsync, new VirtualClock());
        lines.Add(LogLevel.Information, "first");
        await _first.Task.WaitAsync(TestContext.Current.CancellationToken);
        return lines;
    }

    private Task PublishAsync(AgentEvent line, CancellationToken cancellationToken)
    {
        _published.Add(line);
        _first.TrySetResult();
        return Task.CompletedTask;
    }
}
