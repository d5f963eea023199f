using FlameEdge.Mqtt.Connecting;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Probing;

/// <summary>Tests which subscriptions a broker grants.</summary>
internal sealed class SubscriptionProbe(ProbeClients clients, ProbeClient sender)
{
    /// <summary>
    /// Counts the subscriptions that one session can hold. At its limit, a broker refuses, disconnects or stops answering.
    /// </summary>
    public async Task<int> CountAsync(int maxCount, CancellationToken cancellationToken)
    {
        await using var many = await clients.NextAsync(cancellationToken);
        var taken = 0;
        await TryAsync(
            async () =>
            {
                while (taken < maxCount)
                {
                    await many.SubscribeAsync($"{clients.Root}/many/{taken}", cancellationToken)
                        .WaitAsync(ProbeClients.Patience, TimeProvider.System, cancellationToken);
                    taken++;
                }
            },
            cancellationToken
        );
        return taken;
    }

    /// <summary>The quality of service that the broker grants when 2 is requested: 0, 1 or 2.</summary>
    public async Task<int> GrantedAsync(CancellationToken cancellationToken)
    {
        await using var client = await clients.NextAsync(cancellationToken);
        return (int)
            await client.Connection.GrantedAsync($"{clients.Root}/granted", MqttQualityOfServiceLevel.ExactlyOnce, cancellationToken);
    }

    /// <summary>True if a message arrives on a topic as long as FlameEdge's longest.</summary>
    public Task<bool> CarriesLongTopicsAsync(CancellationToken cancellationToken)
    {
        var missing = BrokerNeeds.TopicLevels - clients.Root.Split('/').Length;
        var levels = string.Concat(Enumerable.Repeat("/long", missing));
        return CarriesAsync((clients.Root + levels).PadRight(BrokerNeeds.TopicBytes, 'g'), cancellationToken);
    }

    /// <summary>True if a message arrives with its topic unchanged.</summary>
    public async Task<bool> CarriesAsync(string topic, CancellationToken cancellationToken)
    {
        var hasCome = false;
        await TryAsync(
            async () =>
            {
                // Use a separate client, because some brokers disconnect after a topic that they refuse.
                await using var client = await clients.NextAsync(cancellationToken);
                await client
                    .SubscribeAsync(topic, cancellationToken)
                    .WaitAsync(ProbeClients.Patience, TimeProvider.System, cancellationToken);
                await client.PublishAsync(topic, "echo").WaitAsync(ProbeClients.Patience, TimeProvider.System, cancellationToken);
                hasCome = await client.HasAsync(topic, 1, ProbeClients.Patience, cancellationToken);
            },
            cancellationToken
        );
        return hasCome;
    }

    /// <summary>True if each member of a shared subscription gets a part of the messages.</summary>
    public async Task<bool> SharesAsync(CancellationToken cancellationToken)
    {
        const int Packets = 10;
        var topic = $"{clients.Root}/shared";
        await using var one = await clients.NextAsync(cancellationToken);
        await using var other = await clients.NextAsync(cancellationToken);
        var areShared = false;
        await TryAsync(
            async () =>
            {
                await one.SubscribeAsync($"$share/{clients.Name}/{topic}", cancellationToken);
                await other.SubscribeAsync($"$share/{clients.Name}/{topic}", cancellationToken);
                for (var packet = 0; packet < Packets; packet++)
                {
                    await sender.PublishAsync(topic, "part");
                }

                var start = TimeProvider.System.GetTimestamp();
                while (one.Count + other.Count < Packets && TimeProvider.System.GetElapsedTime(start) < ProbeClients.Patience)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, cancellationToken);
                }

                areShared = one.Count + other.Count == Packets && one.Count > 0 && other.Count > 0;
            },
            cancellationToken
        );
        return areShared;
    }

    private static async Task TryAsync(Func<Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await work();
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            // The broker's limit is reached. The results so far remain valid.
        }
    }
}
