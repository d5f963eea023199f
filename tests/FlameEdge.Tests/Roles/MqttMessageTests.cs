using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Roles;

[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class MqttMessageTests : MessageContract, IAsyncLifetime
{
    private EmbeddedBroker? _broker;

    protected override Uri? Broker => _broker?.Uri;

    public async ValueTask InitializeAsync() => _broker = await EmbeddedBroker.StartAsync(new() { Port = 0 });

    public ValueTask DisposeAsync() => _broker?.DisposeAsync() ?? ValueTask.CompletedTask;
}
