namespace FlameEdge.Waiting;

/// <summary>Owns work in the background. Disposing it cancels the work and waits for it. Thread-safe.</summary>
/// <param name="onFailure">Gets each failure at once.</param>
internal sealed class TaskGroup(Action<Exception> onFailure) : IAsyncDisposable
{
    // It has no timer and no link, so it needs no disposal, and the group can be disposed twice.
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _tasks = [];

    /// <summary>Runs loops side by side. When the first one ends, the others are cancelled and awaited.</summary>
    /// <returns>The first one's outcome. What the others throw while they stop follows from it, and is left out.</returns>
    public static async Task RunAsync(CancellationToken cancellationToken, params Func<CancellationToken, Task>[] loops)
    {
        using var together = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] tasks = [.. loops.Select(async loop => await loop(together.Token))];
        var first = await Task.WhenAny(tasks);
        await together.CancelAsync();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    /// <summary>Starts work, and starts it again a pause after each end.</summary>
    public void StartAndRestart(TimeSpan pause, TimeProvider time, Func<CancellationToken, Task> work)
    {
        lock (_tasks)
        {
            _tasks.Add(Task.Run(() => RepeatAsync(pause, time, work), CancellationToken.None));
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        Task all;
        lock (_tasks)
        {
            all = Task.WhenAll(_tasks);
        }

        await all;
    }

    private async Task RepeatAsync(TimeSpan pause, TimeProvider time, Func<CancellationToken, Task> work)
    {
        var stopping = _stopping.Token;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                await work(stopping);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                onFailure(error);
            }

            await Task.Delay(pause, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
