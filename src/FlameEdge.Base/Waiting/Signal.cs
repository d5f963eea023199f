namespace FlameEdge.Waiting;

/// <summary>
/// Wakes all waiting tasks. Take <see cref="Next"/> before you read the state that may change, so that no signal is missed.
/// </summary>
internal sealed class Signal
{
    private TaskCompletionSource _source = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes with the next signal.</summary>
    public Task Next => Volatile.Read(ref _source).Task;

    /// <summary>Waits for any of <paramref name="events"/>, with a timeout. Cancellation ends the wait and does not throw.</summary>
    public static async Task AnyAsync(TimeSpan atMost, TimeProvider time, CancellationToken cancellationToken, params Task[] events)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAny([.. events, Task.Delay(atMost, time, over.Token)]);
        await over.CancelAsync();
    }

    /// <summary>Completes <see cref="Next"/>.</summary>
    public void Send() => Interlocked.Exchange(ref _source, new(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
}
