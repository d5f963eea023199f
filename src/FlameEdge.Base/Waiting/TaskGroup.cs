namespace FlameEdge.Waiting;

/// <summary>Owns work in the background. Disposing it cancels the work and waits for it. Thread-safe.</summary>
internal sealed class TaskGroup : IAsyncDisposable
{
    // This source has no timer and no link, so it needs no disposal. The group can therefore be disposed twice.
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenRegistration _link;
    private readonly Action<Exception> _onFailure;
    private readonly List<Task> _tasks = [];
    private int _tidyAt = 16;

    /// <summary>Creates an empty group.</summary>
    /// <param name="onFailure">Gets each failure at once, on any thread. It must not throw.</param>
    /// <param name="cancellationToken">Cancels all work of the group.</param>
    public TaskGroup(Action<Exception> onFailure, CancellationToken cancellationToken = default)
    {
        _onFailure = onFailure;
        _link = cancellationToken.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), _stopping);
    }

    /// <summary>A token that is cancelled when the group stops.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Runs loops side by side. When the first one ends, the others are cancelled and awaited.</summary>
    /// <returns>
    /// The outcome of the first loop. Exceptions that the others throw while they stop are consequences of it, and are ignored.
    /// </returns>
    public static async Task RunAsync(CancellationToken cancellationToken, params Func<CancellationToken, Task>[] loops)
    {
        using var together = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] tasks = [.. loops.Select(async loop => await loop(together.Token))];
        var first = await Task.WhenAny(tasks);
        await together.CancelAsync();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    /// <summary>Starts work. It runs on the caller's thread until its first wait.</summary>
    public void Add(Func<CancellationToken, Task> work) => _ = Start(work);

    /// <summary>Starts work on another thread.</summary>
    public void AddOnPool(Func<CancellationToken, Task> work) => Add(stopping => Task.Run(() => work(stopping), stopping));

    /// <summary>Starts work like <see cref="Add"/>, and lets the caller wait for its end.</summary>
    /// <returns>A task that completes when the work has ended in any way. It never fails.</returns>
    public Task Start(Func<CancellationToken, Task> work)
    {
        var task = GuardAsync(work);
        lock (_tasks)
        {
            if (_tasks.Count >= _tidyAt)
            {
                _tasks.RemoveAll(static known => known.IsCompleted);
                _tidyAt = Math.Max(16, 2 * _tasks.Count);
            }

            _tasks.Add(task);
        }

        return task;
    }

    /// <summary>Starts work on another thread. Each time it ends, it is restarted after a pause.</summary>
    public void StartAndRestart(TimeSpan pause, TimeProvider time, Func<CancellationToken, Task> work) =>
        AddOnPool(_ => RepeatAsync(pause, time, work));

    /// <summary>Waits until all work has ended, also work that starts meanwhile. It cancels nothing.</summary>
    public async Task WaitAsync()
    {
        while (Running() is { Length: > 0 } running)
        {
            await Task.WhenAll(running);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _link.Unregister();
        await _stopping.CancelAsync();
        await WaitAsync();
    }

    private Task[] Running()
    {
        lock (_tasks)
        {
            return [.. _tasks.Where(static task => !task.IsCompleted)];
        }
    }

    private async Task GuardAsync(Func<CancellationToken, Task> work)
    {
        try
        {
            await work(Stopping);
        }
        catch (OperationCanceledException) when (Stopping.IsCancellationRequested)
        {
            // The group requested the cancellation.
        }
        catch (Exception error)
        {
            _onFailure(error);
        }
    }

    private async Task RepeatAsync(TimeSpan pause, TimeProvider time, Func<CancellationToken, Task> work)
    {
        while (true)
        {
            await GuardAsync(work);
            await Task.Delay(pause, time, Stopping);
        }
    }
}
