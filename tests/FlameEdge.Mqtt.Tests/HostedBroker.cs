using System.Collections.Concurrent;
using System.Net;
using FlameEdge.Testing.Channels;
using MQTTnet.Protocol;
using MQTTnet.Server;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A broker on loopback that allows a client 50 subscriptions, and sends no retained messages for wildcards.</summary>
internal sealed class HostedBroker : IAsyncDisposable
{
    private const int MaxSubscriptions = 50;
    private readonly ConcurrentDictionary<string, ConcurrentDictionary<string, bool>> _held = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private readonly MqttServer _server;

    public HostedBroker()
    {
        var options = new MqttServerOptionsBuilder()
            .WithDefaultEndpoint()
            .WithDefaultEndpointPort(Port)
            .WithDefaultEndpointBoundIPAddress(IPAddress.Loopback)
            .WithDefaultEndpointBoundIPV6Address(IPAddress.None);
        _server = new MqttServerFactory().CreateMqttServer(options.WithPersistentSessions().Build());
        _server.InterceptingSubscriptionAsync += SubscribeAsync;
        _server.InterceptingUnsubscriptionAsync += request => Task.FromResult(HeldBy(request.ClientId).TryRemove(request.Topic, out _));
        _server.InterceptingPublishAsync += publish =>
        {
            // Each client has its own thread here, and a test's choice may depend on the messages so far.
            lock (_gate)
            {
                publish.ProcessPublish = !Loses(publish.ApplicationMessage.Topic);
                Published.Enqueue(publish.ApplicationMessage.Topic);
            }

            return Task.CompletedTask;
        };
    }

    public int Port { get; } = FreePort.Find();

    /// <summary>False if a subscription by name brings no retained message either.</summary>
    public bool SendsRetained { get; set; } = true;

    /// <summary>Chooses the topics whose messages are confirmed and dropped.</summary>
    public Func<string, bool> Loses { get; set; } = static _ => false;

    /// <summary>The topics of all messages from clients.</summary>
    public ConcurrentQueue<string> Published { get; } = new();

    /// <summary>The filters that were above the limit.</summary>
    public ConcurrentQueue<string> Refused { get; } = new();

    public Task StartAsync() => _server.StartAsync();

    public ConcurrentDictionary<string, bool> HeldBy(string client) => _held.GetOrAdd(client, static _ => new(StringComparer.Ordinal));

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync(new MqttServerStopOptions());
        _server.Dispose();
    }

    private Task SubscribeAsync(InterceptingSubscriptionEventArgs request)
    {
        var filter = request.TopicFilter;
        var held = HeldBy(request.ClientId);
        if (held.Count >= MaxSubscriptions && !held.ContainsKey(filter.Topic))
        {
            Refused.Enqueue(filter.Topic);
            request.ProcessSubscription = false;
            request.Response.ReasonCode = MqttSubscribeReasonCode.QuotaExceeded;
            return Task.CompletedTask;
        }

        held[filter.Topic] = true;
        if (!SendsRetained || filter.Topic.AsSpan().ContainsAny('+', '#'))
        {
            filter.RetainHandling = MqttRetainHandling.DoNotSendOnSubscribe;
        }

        return Task.CompletedTask;
    }
}
