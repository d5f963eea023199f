using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;

namespace FlameEdge.Testing.Simulation;

/// <summary>Channels within this process under the name of those of a broker, which a controller asks for.</summary>
internal sealed class SharedMemory(MemoryHub hub) : IChannelBackend
{
    private readonly MemoryChannelBackend _inner = new(hub);

    public string Name => "mqtt";

    public ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken) =>
        _inner.OpenAsync(endpoint, cancellationToken);

    public ValueTask DisposeAsync() => _inner.DisposeAsync();
}
