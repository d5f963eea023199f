using FlameEdge.Channels;

namespace FlameEdge.Mqtt;

/// <summary>The channels of one agent, over an MQTT broker or directly between agents. All workers of an agent share its session.</summary>
/// <param name="session">The agent's session.</param>
/// <param name="isDirect">True for the backend <c>tcp</c>.</param>
internal sealed class MqttChannelBackend(MqttSession session, bool isDirect = false) : IChannelBackend, IIncarnationMemory
{
    private readonly Lock _gate = new();
    private readonly List<MqttChannel> _opened = [];

    /// <summary>The name of the backend that connects agents directly.</summary>
    public const string DirectName = "tcp";

    public string Name => isDirect ? DirectName : "mqtt";

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The endpoint names another agent than the session's.</exception>
    public ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(endpoint);
        if (endpoint.Agent != session.Agent)
        {
            throw new ArgumentException(
                $"worker {endpoint.Self} runs on {endpoint.Agent}, but this session belongs to {session.Agent}",
                nameof(endpoint)
            );
        }

        var channel = new MqttChannel(session, endpoint, isDirect);
        lock (_gate)
        {
            // A controller opens a channel for each run of a job.
            _opened.RemoveAll(static opened => opened.IsDisposed);
            _opened.Add(channel);
        }

        return ValueTask.FromResult<IChannel>(channel);
    }

    public async ValueTask<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken) =>
        await session.SeenIncarnationAsync(ends, cancellationToken);

    /// <summary>Disposes all channels that this backend has opened, so that their workers leave.</summary>
    public async ValueTask DisposeAsync()
    {
        MqttChannel[] channels;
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
