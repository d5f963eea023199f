using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>Of two running gateways with one name, exactly one yields.</summary>
[Trait("group", "broker")]
public sealed class NameGuardTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true, true, 1)]
    [InlineData(false, true, 1)]
    [InlineData(true, false, 0)]
    public async Task The_later_gateway_yields_unless_a_person_has_named_it(bool isFirstChosen, bool isSecondChosen, int yielding)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var one = await VisitAsync(broker);
        await using var other = await VisitAsync(broker);
        NameGuard[] guards =
        [
            new(new("pi-3f9a", isFirstChosen), TimeProvider.System),
            new(new("pi-3f9a", isSecondChosen), TimeProvider.System),
        ];

        await using var first = new BackgroundLoop(token => guards[0].RunAsync(one.Session, token));
        await using var second = new BackgroundLoop(token => guards[1].RunAsync(other.Session, token));
        await Eventually.HoldsAsync(() => guards[yielding].MustYield);

        Assert.False(guards[1 - yielding].MustYield);
    }

    [Fact]
    public async Task Gateways_that_have_started_apart_meet_when_a_line_returns()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var farLine = new LineProxy(() => broker.Port);
        await using var nearLine = new LineProxy(() => broker.Port);
        await using var far = await Gateway.VisitAsync(
            new() { Broker = new($"mqtt://127.0.0.1:{farLine.Port}") },
            TimeProvider.System,
            Token
        );
        await using var near = await Gateway.VisitAsync(
            new() { Broker = new($"mqtt://127.0.0.1:{nearLine.Port}") },
            TimeProvider.System,
            Token
        );
        var earlier = new NameGuard(new("pi-3f9a", true), TimeProvider.System);
        await using var first = await AnnounceAsync(earlier, far, farLine);
        farLine.IsRefusing = true;
        farLine.End();
        var later = new NameGuard(new("pi-3f9a", true), TimeProvider.System);
        await using var second = await AnnounceAsync(later, near, nearLine);

        farLine.IsRefusing = false;
        await Eventually.HoldsAsync(() => later.MustYield);

        Assert.False(earlier.MustYield);
    }

    [Fact]
    public async Task A_gateway_does_not_yield_to_its_own_former_run()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await new NameGuard(new("pi-3f9a", true), TimeProvider.System).CheckAsync(new() { Broker = broker.Uri }, Token);
        var guard = new NameGuard(new("pi-3f9a", true), TimeProvider.System);

        await guard.CheckAsync(new() { Broker = broker.Uri }, Token);

        Assert.False(guard.MustYield);
    }

    // Returns when the broker has acknowledged the five messages of a start.
    private static async Task<BackgroundLoop> AnnounceAsync(NameGuard guard, OperatorSession visit, LineProxy line)
    {
        var before = line.Count(PacketType.PubAck);
        var loop = new BackgroundLoop(token => guard.RunAsync(visit.Session, token));
        await Eventually.HoldsAsync(() => guard.MustYield || line.Count(PacketType.PubAck) >= before + 5);
        return loop;
    }

    private static Task<OperatorSession> VisitAsync(EmbeddedBroker broker) =>
        Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, Token);
}
