using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A request that is cancelled while it waits for the broker is no failure.</summary>
[Trait("group", "broker")]
public sealed class CancelledRequestTests
{
    [Fact]
    public async Task Each_kind_of_request_reports_only_its_cancellation()
    {
        await using var bench = new BrokerBench(new MosquittoTestBroker(await Mosquitto.StartAsync()));
        var link = (await bench.SessionAsync("a")).Control;
        using var stop = new CancellationTokenSource();
        await link.SubscribeAsync(["held"], stop.Token);
        bench.CableOf(new("a")).Freeze(staysDown: true);
        Task[] requests =
        [
            link.UnsubscribeAsync(["held"], stop.Token),
            link.SubscribeAsync(["other"], stop.Token),
            link.PublishAsync("other", new byte[1], retain: false, stop.Token),
        ];

        await stop.CancelAsync();

        await Assert.AllAsync(requests, static request => Assert.ThrowsAnyAsync<OperationCanceledException>(() => request));
        bench.CableOf(new("a")).Cut(staysDown: true);
    }
}
