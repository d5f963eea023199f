namespace FlameEdge.Mqtt.Sessions;

/// <summary>The channels that share an agent's connections.</summary>
internal sealed class ListeningChannels
{
    private readonly Lock _gate = new();

    /// <summary>All channels. The array is replaced and never changed, so it can be read without a lock.</summary>
    public MqttChannel[] All { get; private set; } = [];

    public void Add(MqttChannel channel)
    {
        lock (_gate)
        {
            All = [.. All, channel];
        }
    }

    public void Remove(MqttChannel channel)
    {
        lock (_gate)
        {
            All = [.. All.Where(other => other != channel)];
        }
    }
}
