using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Content;

/// <summary>Keeps large content in memory only once, however many agents fetch it. Thread-safe.</summary>
/// <remarks>A mapped file would need no memory, but a channel may still read a body after its send has failed.</remarks>
/// <param name="blobs">The stored content.</param>
/// <param name="giveBack">Returns unused memory to the system; null leaves that to the collector.</param>
internal sealed class ContentMemory(IBlobStore blobs, Func<Task>? giveBack)
{
    /// <summary>Smaller content leaves too little garbage to pause the process for.</summary>
    public const int LargeBytes = 16_000_000;

    private readonly AsyncLock _turn = new();
    private readonly List<(string Hash, WeakReference<byte[]> Content)> _large = [];

    /// <summary>Reads stored content; null if it is missing.</summary>
    public async ValueTask<ReadOnlyMemory<byte>?> ReadAsync(string hash, CancellationToken cancellationToken)
    {
        using var turn = await _turn.EnterAsync(cancellationToken);
        _large.RemoveAll(static entry => !entry.Content.TryGetTarget(out _));
        if (_large.Find(entry => entry.Hash == hash).Content is { } known && known.TryGetTarget(out var shared))
        {
            return shared;
        }

        if (await blobs.ReadAsync(hash, cancellationToken) is not { } content)
        {
            return null;
        }

        if (content.Length >= LargeBytes)
        {
            _large.Add((hash, new(content)));
        }

        await TidyAfterAsync(content.Length);
        return content;
    }

    /// <summary>Frees unused buffers after large content has moved. The collector alone would let several models pile up.</summary>
    public Task TidyAfterAsync(long bytes) => bytes >= LargeBytes && giveBack is not null ? giveBack() : Task.CompletedTask;
}
