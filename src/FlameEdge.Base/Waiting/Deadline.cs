namespace FlameEdge.Waiting;

/// <summary>A timeout for a wait. Its token is cancelled when the time is over, or when the caller cancels.</summary>
internal sealed class Deadline : IDisposable
{
    private readonly CancellationTokenSource _timer;
    private readonly CancellationTokenSource _either;
    private readonly CancellationToken _caller;

    /// <summary>Starts the timeout.</summary>
    /// <param name="limit">The length of the timeout; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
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

    /// <summary>Runs work until it ends or the timeout expires.</summary>
    /// <param name="limit">The length of the timeout; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    /// <param name="work">The work to run. Its token is cancelled when the timeout expires.</param>
    /// <param name="cancellationToken">Cancels the work; the cancellation is thrown.</param>
    /// <returns>False if the timeout expired.</returns>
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

    /// <summary>Ends the time now.</summary>
    public void Expire() => _timer.Cancel();

    /// <inheritdoc/>
    public void Dispose()
    {
        _either.Dispose();
        _timer.Dispose();
    }
}
