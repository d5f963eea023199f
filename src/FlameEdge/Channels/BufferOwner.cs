namespace FlameEdge.Channels;

/// <summary>Gives a message's buffer back once, however often it is disposed.</summary>
internal sealed class BufferOwner(Action release) : IDisposable
{
    private Action? _release = release;

    /// <inheritdoc/>
    public void Dispose() => Interlocked.Exchange(ref _release, null)?.Invoke();
}
