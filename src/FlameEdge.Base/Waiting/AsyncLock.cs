using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Waiting;

/// <summary>A lock that can be held over an <c>await</c>. It is not reentrant.</summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore holds nothing to dispose until its wait handle is used.")]
internal sealed class AsyncLock
{
    private readonly SemaphoreSlim _free = new(1, 1);

    /// <summary>Waits for the lock. Dispose the result once to release it.</summary>
    public async ValueTask<Held> EnterAsync(CancellationToken cancellationToken)
    {
        // Public methods may enter the lock on a UI thread, which may be blocked.
        await _free.WaitAsync(cancellationToken).ConfigureAwait(false);
        return new(_free);
    }

    /// <summary>The lock while it is held.</summary>
    internal readonly struct Held(SemaphoreSlim free) : IDisposable
    {
        /// <summary>Releases the lock.</summary>
        public void Dispose() => free.Release();
    }
}
