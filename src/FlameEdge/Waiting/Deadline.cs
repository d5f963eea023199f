namespace FlameEdge.Waiting;

/// <summary>A timeout for a wait. Its token is cancelled when the time is over, or when the caller cancels.</summary>
internal sealed class Deadline : IDisposable
{
    private readonly CancellationTokenSource _timer;
    private readonly CancellationTokenSource _either;
    private readonly CancellationToken _caller;

    /// <summary>Starts the timeout.</summary>
    /// <param name="limit">How long it lasts; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">The caller's token.</param>
    public Deadline(TimeSpan limit, TimeProvider time, CancellationToken cancellationToken)
    {
        _caller = cancellationToken;
        _timer = new(limit, time);
        _either = CancellationTokenSource.CreateLinkedTokenSource(_timer.Token, cancellationToken);
    }

    /// <summary>The token to wait with.</summary>
    public CancellationToken Token => _either.Token;

    /// <summary>True if the time is over and the caller has not cancelled.</summary>
    public bool IsOver => _timer.IsCancellationRequested && !_caller.IsCancellationRequested;

    /// <summary>Runs work until it ends or the time is over.</summary>
    /// <param name="limit">How long it may take; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    /// <param name="time">The clock.</param>
    /// <param name="work">Its token is cancelled when the time is over.</param>
    /// <param name="cancellationToken">Cancels the work; the cancellation is thrown.</param>
    /// <returns>False if the time is over.</returns>
    public static async Task<bool> TryAsync(
        TimeSpan limit,
        TimeProvider time,
        Func<CancellationToken, Task> work,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new Deadline(limit, time, cancellationToken);
        try
        {
            await work(deadline.Token);
            return true;
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            return false;
        }
    }

    /// <summary>Restarts the timeout with a new limit, unless it has already expired.</summary>
    public void Restart(TimeSpan limit) => _timer.CancelAfter(limit);

    /// <inheritdoc/>
    public void Dispose()
    {
        _either.Dispose();
        _timer.Dispose();
    }
}
