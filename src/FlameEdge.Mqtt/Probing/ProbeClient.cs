using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Probing;

/// <summary>One connection of a probe, with a record of the messages that it received.</summary>
internal sealed class ProbeClient : IAsyncDisposable
{
    private const int Attempts = 4;
    private static readonly TimeSpan s_betweenAttempts = TimeSpan.FromMilliseconds(250);
    private readonly ConcurrentQueue<(string Topic, long Bytes)> _received = [];
    private readonly Wakeup _arrivals = new();
    private readonly TimeProvider _time;

    private ProbeClient(TimeProvider time)
    {
        _time = time;
        Connection = new MqttConnection(1, Take, static () => { }, new MqttTrafficCounter());
    }

    public MqttConnection Connection { get; }

    public int Count => _received.Count;

    public static async Task<ProbeClient> ConnectAsync(
        MqttOptions options,
        string user,
        string id,
        MqttProtocolVersion version,
        string? will,
        bool isLasting,
        TimeSpan willDelay,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var client = new ProbeClient(time);
        try
        {
            var build = new ClientOptionsBuilder(options, new AgentId(user), time);
            var attempt = isLasting ? build.Lasting(id, version, isFirst: false, will ?? string.Empty, [1]) : build.Passing(id, version);
            if (will is null)
            {
                attempt.Options.WillTopic = null;
                attempt.Options.WillPayload = null;
            }

            attempt.Options.WillRetain = false;
            attempt.Options.WillDelayInterval = (uint)willDelay.TotalSeconds;
            await client.Connection.ConnectAsync(attempt, options, cancellationToken);
            return client;
        }
        catch
        {
            await client.DisposeAsync();
            throw;
        }
    }

    public Task SubscribeAsync(string filter, CancellationToken cancellationToken) =>
        Connection.SubscribeAsync([filter], cancellationToken);

    public Task PublishAsync(string topic, byte[] payload, bool retain = false) =>
        PublishAsync(MqttLink.ToMessage(topic, new(payload), retain));

    public Task PublishAsync(string topic, string text, bool retain = false) => PublishAsync(topic, Encoding.UTF8.GetBytes(text), retain);

    /// <summary>Publishes a retained message with an expiry interval.</summary>
    public Task PublishAsync(string topic, string text, TimeSpan expiry)
    {
        var message = MqttLink.ToMessage(topic, new(Encoding.UTF8.GetBytes(text)), retain: true);
        message.MessageExpiryInterval = (uint)expiry.TotalSeconds;
        return PublishAsync(message);
    }

    /// <summary>The number of packets received on a topic.</summary>
    public int CountOf(string topic) => _received.Count(message => message.Topic == topic);

    /// <summary>True if this number of packets arrives on a topic before the timeout.</summary>
    public async Task<bool> HasAsync(string topic, int count, TimeSpan bound, CancellationToken cancellationToken)
    {
        var start = _time.GetTimestamp();
        while (CountOf(topic) < count)
        {
            var left = bound - _time.GetElapsedTime(start);
            if (left <= TimeSpan.Zero || !await _arrivals.WaitAsync(left, _time, cancellationToken))
            {
                return false;
            }
        }

        return true;
    }

    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    // RabbitMQ sometimes refuses one message with ImplementationSpecificError.
    private async Task PublishAsync(MqttApplicationMessage message)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await Connection.PublishAsync(message);
                return;
            }
            catch (MqttRefusedException refusal) when (refusal.IsTemporary && attempt < Attempts)
            {
                await Task.Delay(s_betweenAttempts, _time, Connection.Lost);
            }
        }
    }

    private void Take(MqttApplicationMessage message)
    {
        _received.Enqueue((message.Topic, message.Payload.Length));
        _arrivals.Send();
    }
}
