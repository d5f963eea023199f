using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>
/// A state store for an unattended program. If the disk is full, read-only or not accessible, each read or write retries until it succeeds.
/// </summary>
/// <param name="inner">The underlying store. The caller disposes it.</param>
/// <param name="logger">Gets a line when the waiting begins, and one when it ends.</param>
/// <param name="isWaiting">Called before each retry, for a watchdog.</param>
internal sealed partial class RetryingStateStore(IStateStore inner, TimeProvider time, ILogger logger, Action? isWaiting = null)
    : IStateStore
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);

    /// <summary>The failure for which a read or write waits; null for none.</summary>
    public StateException? Fault { get; private set; }

    public IBlobStore BlobsOf(WorkerId worker) => new Blobs(this, inner.BlobsOf(worker));

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        UntilDoneAsync(() => inner.ReadAsync(collection, key, cancellationToken), cancellationToken);

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        UntilDoneAsync(() => inner.ListAsync(collection, cancellationToken), cancellationToken);

    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        await UntilDoneAsync(
            async () =>
            {
                await inner.CommitAsync(changes, cancellationToken);
                return true;
            },
            cancellationToken
        );

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private async ValueTask<T> UntilDoneAsync<T>(Func<ValueTask<T>> work, CancellationToken cancellationToken)
    {
        for (var isFirst = true; ; isFirst = false)
        {
            try
            {
                var done = await work();
                if (!isFirst)
                {
                    Fault = null;
                    LogGoesOn();
                }

                return done;
            }
            catch (StateException exception)
            {
                if (isFirst)
                {
                    LogWaits(exception.Message, s_pause.TotalSeconds);
                }

                Fault = exception;
            }

            isWaiting?.Invoke();
            await Task.Delay(s_pause, time, cancellationToken);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Why} The agent tries again every {Seconds} s and starts no new work until then.")]
    private partial void LogWaits(string why, double seconds);

    [LoggerMessage(Level = LogLevel.Information, Message = "The state can be written again; the work continues.")]
    private partial void LogGoesOn();

    private sealed class Blobs(RetryingStateStore store, IBlobStore blobs) : IChecksumBlobStore
    {
        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            store.UntilDoneAsync(() => blobs.PutAsync(content, cancellationToken), cancellationToken);

        public ValueTask<string> PutWithChecksumAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            store.UntilDoneAsync(() => IChecksumBlobStore.PutAsync(blobs, content, cancellationToken), cancellationToken);

        // A second flush could report success for lost bytes. A full disk already fails the write, which is retried.
        public void Flush() => (blobs as IChecksumBlobStore)?.Flush();

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => blobs.ReadAsync(hash, cancellationToken);

        public ValueTask<BlobContent?> OpenAsync(string hash, CancellationToken cancellationToken) =>
            blobs.OpenAsync(hash, cancellationToken);

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken) => blobs.DeleteAsync(hash, cancellationToken);

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => blobs.ListAsync(cancellationToken);
    }
}
