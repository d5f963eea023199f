using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace FlameEdge.Client.Devices;

/// <summary>
/// Buffers the newest unread item for each key. A slow reader gets the newest state, and the buffer holds at most one item per key.
/// </summary>
/// <param name="keyOf">Returns an item's key.</param>
internal sealed class Latest<TKey, T>(Func<T, TKey> keyOf)
    where TKey : notnull
    where T : class
{
    private readonly Lock _gate = new();
    private readonly Dictionary<TKey, T> _changed = [];
    private readonly Queue<TKey> _order = new();
    private readonly Channel<bool> _news = Channel.CreateBounded<bool>(1);

    /// <summary>Streams the items that a source reports, until it ends or is cancelled. Call it only once.</summary>
    /// <param name="source">Reports items, several at a time.</param>
    public async IAsyncEnumerable<T> WatchAsync(
        Func<CancellationToken, IAsyncEnumerable<IReadOnlyCollection<T>>> source,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var filling = FillAsync(source, stopping.Token);
        try
        {
            await foreach (var _ in _news.Reader.ReadAllAsync(cancellationToken).ConfigureAwait(false))
            {
                while (Take() is { } item)
                {
                    yield return item;
                }
            }
        }
        finally
        {
            await stopping.CancelAsync().ConfigureAwait(false);
            await filling.ConfigureAwait(false);
        }
    }

    private async Task FillAsync(
        Func<CancellationToken, IAsyncEnumerable<IReadOnlyCollection<T>>> source,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await foreach (var items in source(cancellationToken).ConfigureAwait(false))
            {
                Put(items);
                _news.Writer.TryWrite(true);
            }

            _news.Writer.TryComplete();
        }
        catch (Exception error)
        {
            // Passes the exception to the reader.
            _news.Writer.TryComplete(error);
        }
    }

    private void Put(IReadOnlyCollection<T> items)
    {
        lock (_gate)
        {
            foreach (var item in items)
            {
                var key = keyOf(item);
                if (!_changed.ContainsKey(key))
                {
                    _order.Enqueue(key);
                }

                _changed[key] = item;
            }
        }
    }

    private T? Take()
    {
        lock (_gate)
        {
            return _order.TryDequeue(out var key) && _changed.Remove(key, out var item) ? item : null;
        }
    }
}
