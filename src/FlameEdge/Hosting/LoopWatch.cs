using FlameEdge.Control.Jobs;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting;

/// <summary>Checks every few seconds that a controller's main loop still runs.</summary>
internal sealed class LoopWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);
    private readonly TaskGroup _tasks;

    /// <param name="reporter">Receives a heartbeat after each successful check.</param>
    public LoopWatch(Controller controller, IServiceReporter reporter, TimeProvider time)
    {
        _tasks = new(error => reporter.Status($"the check of the controller has failed: {error.Message}"));
        _tasks.StartAndRestart(s_pause, time, async token =>
        {
            await controller.TurnAsync(token);
            reporter.Alive();
        });
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _tasks.DisposeAsync();
}
