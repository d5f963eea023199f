namespace FlameEdge.Testing;

/// <summary>Work that runs beside a test until it is disposed, such as sensors that publish. Its failure fails the test.</summary>
public sealed class BackgroundLoop : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _work;

    /// <summary>Starts the work on another thread.</summary>
    public BackgroundLoop(Func<CancellationToken, Task> work) => _work = Task.Run(() => work(_stopping.Token));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        try
        {
            await _work;
        }
        catch (OperationCanceledException)
        {
            // It has stopped as asked.
        }

        _stopping.Dispose();
    }
}
