using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Merges the events of all channels of a worker in order of arrival. Reads have a timeout.</summary>
internal sealed class Inbox : IAsyncDisposable
{
    // A slow site must slow its channels, not fill memory.
    private const int Capacity = 64;
    private readonly Channel<(IChannel From, ChannelEvent Event)> _queue = Channel.CreateBounded<(IChannel, ChannelEvent)>(
        new BoundedChannelOptions(Capacity) { SingleReader = true }
    );
    private readonly TimeProvider _time;
    private readonly TaskGroup _pumps;

    public Inbox(IEnumerable<IChannel> channels, TimeProvider time)
    {
        _time = time;
        _pumps = new TaskGroup(onFailure: error => _queue.Writer.TryComplete(error));
        foreach (var channel in channels)
        {
            _pumps.Add(stopping => PumpAsync(channel, stopping));
        }
    }

    /// <summary>Returns the next event, or null if none arrives within <paramref name="wait"/>.</summary>
    /// <exception cref="ChannelException">A channel has ended.</exception>
    public async Task<(IChannel From, ChannelEvent Event)?> NextAsync(TimeSpan wait, CancellationToken cancellationToken)
    {
        if (_queue.Reader.TryRead(out var item))
        {
            return item;
        }

        if (wait <= TimeSpan.Zero)
        {
            return null;
        }

        using var deadline = new Deadline(wait.Bounded(), _time, cancellationToken);
        try
        {
            return await _queue.Reader.ReadAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            return null;
        }
        catch (ChannelClosedException closed) when (closed.InnerException is { } cause)
        {
            throw new ChannelException($"a channel of the job ended: {cause.Message}", cause);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _pumps.DisposeAsync();
        _queue.Writer.TryComplete();
        while (_queue.Reader.TryRead(out var item))
        {
            (item.Event as IDisposable)?.Dispose();
        }
    }

    private async Task PumpAsync(IChannel channel, CancellationToken stopping)
    {
        await foreach (var item in channel.ReceiveAsync(stopping))
        {
            await _queue.Writer.WriteAsync((channel, item), stopping);
        }

        throw new InvalidOperationException($"'{channel.Endpoint.Channel}' was closed");
    }
}
