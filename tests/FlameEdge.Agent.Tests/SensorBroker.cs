using System.Collections.Concurrent;
using System.Net;
using FlameEdge.Testing.Channels;
using MQTTnet;
using MQTTnet.Server;

namespace FlameEdge.Agent.Tests;

/// <summary>A broker that shows when a client listens to sensors.</summary>
internal sealed class SensorBroker : IAsyncDisposable
{
    private readonly MqttServer _server;
    private readonly ConcurrentQueue<string> _filters = new();

    private SensorBroker()
    {
        var options = new MqttServerOptionsBuilder()
            .WithDefaultEndpoint()
            .WithDefaultEndpointPort(Uri.Port)
            .WithDefaultEndpointBoundIPAddress(IPAddress.Loopback)
            .WithDefaultEndpointBoundIPV6Address(IPAddress.None);
        _server = new MqttServerFactory().CreateMqttServer(options.WithPersistentSessions().Build());
        _server.ClientSubscribedTopicAsync += subscription =>
        {
            _filters.Enqueue(subscription.TopicFilter.Topic);
            return Task.CompletedTask;
        };
    }

    public Uri Uri { get; } = new($"mqtt://127.0.0.1:{FreePort.Find()}");

    public static async Task<SensorBroker> StartAsync()
    {
        var broker = new SensorBroker();
        await broker._server.StartAsync();
        return broker;
    }

    public bool HasListenerOf(string topic) =>
        _filters.Any(filter => MqttTopicFilterComparer.Compare(topic, filter) == MqttTopicFilterCompareResult.IsMatch);

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync();
        _server.Dispose();
    }
}
