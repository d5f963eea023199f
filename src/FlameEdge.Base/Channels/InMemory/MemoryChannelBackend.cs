namespace FlameEdge.Channels.InMemory;

/// <summary>Channels within one process, for tests and the smallest runs.</summary>
/// <param name="hub">Connects all backends that share it.</param>
/// <param name="mailboxCapacity">Messages a role may leave unread before its senders wait.</param>
internal sealed class MemoryChannelBackend(MemoryHub hub, int mailboxCapacity = 4096) : IChannelBackend
{
    private readonly Lock _gate = new();
    private readonly List<MemoryChannel> _opened = [];

    public string Name => "memory";

    public ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
    {
        var channel = new MemoryChannel(hub, endpoint, mailboxCapacity);
        lock (_gate)
        {
            _opened.Add(channel);
        }

        return ValueTask.FromResult<IChannel>(channel);
    }

    /// <summary>Disposes the channels that it opened. Their peers see them leave.</summary>
    public async ValueTask DisposeAsync()
    {
        MemoryChannel[] channels;
        lock (_gate)
        {
            channels = [.. _opened];
            _opened.Clear();
        }

        foreach (var channel in channels)
        {
            await channel.DisposeAsync();
        }
    }
}
