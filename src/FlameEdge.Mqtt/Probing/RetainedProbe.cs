namespace FlameEdge.Mqtt.Probing;

/// <summary>Tests how a broker stores and delivers retained messages.</summary>
internal sealed class RetainedProbe(ProbeClients clients, ProbeClient sender)
{
    private readonly string _topic = $"{clients.Root}/kept";

    // The shortest expiry that MQTT allows.
    private static readonly TimeSpan s_expiry = TimeSpan.FromSeconds(1);

    /// <summary>True if a subscription to a topic receives its retained message.</summary>
    public Task<bool> ByTopicAsync(CancellationToken cancellationToken) => ComesAsync(_topic, cancellationToken);

    /// <summary>True if a wildcard subscription receives the retained message.</summary>
    public Task<bool> ByWildcardAsync(CancellationToken cancellationToken) => ComesAsync($"{clients.AnyRoot}/kept", cancellationToken);

    /// <summary>True if a client that resumes its session and subscribes again receives the retained message again.</summary>
    public async Task<bool> AfterReconnectAsync(CancellationToken cancellationToken)
    {
        const string Id = "back";
        await sender.PublishAsync(_topic, "kept", retain: true);
        await using (var before = await clients.LastingAsync(Id, will: null, TimeSpan.Zero, cancellationToken))
        {
            await before.SubscribeAsync(_topic, cancellationToken);
            await before.HasAsync(_topic, 1, ProbeClients.Patience, cancellationToken);
            await before.Connection.CloseAsync(ProbeClients.Patience);
        }

        bool comes;
        await using (var after = await clients.LastingAsync(Id, will: null, TimeSpan.Zero, cancellationToken))
        {
            await after.SubscribeAsync(_topic, cancellationToken);
            comes = await after.HasAsync(_topic, 1, ProbeClients.Patience, cancellationToken);
            await after.Connection.CloseAsync(ProbeClients.Patience);
        }

        await clients.ForgetAsync(Id, cancellationToken);
        return comes;
    }

    /// <summary>True if the broker deletes an expired message. Always false in MQTT 3.1.1, which has no expiry.</summary>
    public async Task<bool> ExpiresAsync(CancellationToken cancellationToken)
    {
        if (!clients.IsNew)
        {
            return false;
        }

        var passing = $"{clients.Root}/passing";
        await sender.PublishAsync(passing, "passing", s_expiry);
        await Task.Delay(2 * s_expiry, TimeProvider.System, cancellationToken);
        await using var late = await clients.NextAsync(cancellationToken);
        await late.SubscribeAsync(passing, cancellationToken);

        // This message follows any retained one, so its arrival ends the wait.
        await sender.PublishAsync(passing, "end");
        await late.HasAsync(passing, 1, ProbeClients.Patience, cancellationToken);
        var hasPassed = late.CountOf(passing) == 1 && !await late.HasAsync(passing, 2, TimeSpan.FromMilliseconds(200), cancellationToken);
        await sender.PublishAsync(passing, [], retain: true);
        return hasPassed;
    }

    /// <summary>Deletes the retained message.</summary>
    public Task ClearAsync() => sender.PublishAsync(_topic, [], retain: true);

    private async Task<bool> ComesAsync(string filter, CancellationToken cancellationToken)
    {
        await sender.PublishAsync(_topic, "kept", retain: true);
        await using var late = await clients.NextAsync(cancellationToken);
        await late.SubscribeAsync(filter, cancellationToken);
        return await late.HasAsync(_topic, 1, ProbeClients.Patience, cancellationToken);
    }
}
