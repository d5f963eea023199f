using FlameEdge.Control.Jobs;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting;

/// <summary>Checks that a controller still works: its loop must turn once every few seconds.</summary>
internal sealed class LoopWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);
    private readonly TaskGroup _tasks;

    /// <param name="controller">The controller.</param>
    /// <param name="signs">Gets a sign of life for each turn.</param>
    /// <param name="time">The clock.</param>
    public LoopWatch(Controller controller, IServiceSigns signs, TimeProvider time)
    {
        _tasks = new(error => signs.Status($"the check of the controller has failed: {error.Message}"));
        _tasks.StartAndRestart(s_pause, time, async token =>
        {
            await controller.TurnAsync(token);
            signs.Alive();
        });
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _tasks.DisposeAsync();
}
