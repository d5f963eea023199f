using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Tests.Hosting;

/// <summary>What the watchdog of a service learns about the monitors.</summary>
public sealed class StalledMonitorTests
{
    [Theory]
    [InlineData(true, 90)]
    [InlineData(false, 0)]
    public async Task A_turn_that_hangs_counts_only_while_the_broker_is_there(bool isListening, int seconds)
    {
        var token = TestContext.Current.CancellationToken;
        var time = new TestClock();
        var board = new TestBoard();
        await using var state = new MemoryStateStore();
        var dataset = new TelemetrySettings
        {
            Name = "rooms",
            Filter = "rooms/+",
            Fields = ["heat"],
            Window = new() { Samples = 1 },
        };
        await using var collector = new TelemetryCollector(new TestFeed(), state, time, static _ => { });
        await using var monitors = new LiveMonitors(
            collector,
            new()
            {
                Agent = new("line"),
                Board = board,
                State = state,
                DataFolder = ".",
                Open = static (_, _, _, _) => throw new InvalidOperationException("there is no model"),
                IsListening = () => isListening,
                Refuse = static (_, _, _) => Task.CompletedTask,
                Tell = static _ => { },
                Time = time,
            }
        );
        await collector.ApplyAsync([dataset], token);
        await monitors.ApplyAsync([new() { Dataset = dataset.Name }], [dataset], isMetered: false, token);
        var hangs = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var goesOn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        board.Posting = _ => hangs.TrySetResult() ? goesOn.Task : Task.CompletedTask;
        var stalled = TimeSpan.MinValue;

        await TaskGroup.RunAsync(token, monitors.RunAsync, async stopping =>
        {
            await hangs.Task.WaitAsync(stopping);
            time.Advance(TimeSpan.FromSeconds(90));
            stalled = monitors.Stalled;
            goesOn.SetResult();
        });

        Assert.Equal(TimeSpan.FromSeconds(seconds), stalled);
    }
}
