namespace FlameEdge.Mqtt.Probing;

/// <summary>Tests a broker's persistent sessions and last wills.</summary>
internal sealed class SessionProbe(ProbeClients clients, ProbeClient sender)
{
    private static readonly TimeSpan s_delay = TimeSpan.FromSeconds(2);

    /// <summary>True if a client receives the messages that were sent while it was disconnected.</summary>
    public async Task<bool> ResumesAsync(CancellationToken cancellationToken)
    {
        const string Id = "away";
        var topic = $"{clients.Root}/away";
        await using (var before = await clients.LastingAsync(Id, will: null, TimeSpan.Zero, cancellationToken))
        {
            await before.SubscribeAsync(topic, cancellationToken);
            await before.Connection.CloseAsync(ProbeClients.Patience);
        }

        await sender.PublishAsync(topic, "meanwhile");
        bool came;
        await using (var after = await clients.LastingAsync(Id, will: null, TimeSpan.Zero, cancellationToken))
        {
            came = await after.HasAsync(topic, 1, ProbeClients.Patience, cancellationToken);
            await after.Connection.CloseAsync(ProbeClients.Patience);
        }

        await clients.ForgetAsync(Id, cancellationToken);
        return came;
    }

    /// <summary>True if the broker publishes a last will when a connection breaks.</summary>
    public Task<bool> SpeaksWillsAsync(CancellationToken cancellationToken) =>
        DiesAsync("will", TimeSpan.Zero, topic => sender.HasAsync(topic, 1, ProbeClients.Patience, cancellationToken), cancellationToken);

    /// <summary>
    /// True if the broker publishes a last will only after the requested delay. Always false in MQTT 3.1.1, which has no delay.
    /// </summary>
    public async Task<bool> DelaysWillsAsync(CancellationToken cancellationToken) =>
        clients.IsNew
        && await DiesAsync(
            "delayed",
            s_delay,
            async topic =>
                !await sender.HasAsync(topic, 1, s_delay / 2, cancellationToken)
                && await sender.HasAsync(topic, 1, s_delay + ProbeClients.Patience, cancellationToken),
            cancellationToken
        );

    private async Task<bool> DiesAsync(string id, TimeSpan delay, Func<string, Task<bool>> judge, CancellationToken cancellationToken)
    {
        var topic = $"{clients.Root}/{id}";
        await sender.SubscribeAsync(topic, cancellationToken);
        var dying = await clients.LastingAsync(id, topic, delay, cancellationToken);
        await dying.DisposeAsync();
        var wasPublished = await judge(topic);
        await clients.ForgetAsync(id, cancellationToken);
        return wasPublished;
    }
}
