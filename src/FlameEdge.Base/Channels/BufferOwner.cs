namespace FlameEdge.Channels;

/// <summary>Releases a message's buffer once, even if it is disposed several times.</summary>
internal sealed class BufferOwner(Action release) : IDisposable
{
    private Action? _release = release;

    /// <inheritdoc/>
    public void Dispose() => Interlocked.Exchange(ref _release, null)?.Invoke();
}
