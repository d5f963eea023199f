namespace FlameEdge.Waiting;

/// <summary>Waits with a limit.</summary>
internal static class Deadline
{
    /// <summary>Runs work until it ends or the time is over.</summary>
    /// <param name="limit">How long it may take; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    /// <param name="time">The clock.</param>
    /// <param name="work">Its token is cancelled when the time is over.</param>
    /// <param name="cancellationToken">Gives up; this throws.</param>
    /// <returns>False if the time is over.</returns>
    public static async Task<bool> TryAsync(
        TimeSpan limit, TimeProvider time, Func<CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        using var timer = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        try
        {
            await work(either.Token);
            return true;
        }
        catch (OperationCanceledException) when (timer.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
