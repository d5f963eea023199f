using System.Buffers;
using System.Collections.Concurrent;
using FlameEdge.Channels.Transfer;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Channels;

public sealed class PacketPumpTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Packets_are_sent_after_more_errors_than_the_pump_has_loops_and_the_error_is_reported_once(bool isBulk)
    {
        var port = new FailingPort(failures: 10);
        var reported = new ConcurrentQueue<Exception>();
        var gate = new Lock();
        var header = new PacketHeader
        {
            Kind = PacketKind.Whole,
            Incarnation = 1,
            MessageId = 1,
        };
        await using var pump = new PacketPump(port, gate, static () => null, bulkConcurrency: 2, static (_, _) => { }, reported.Enqueue);

        for (var packet = 0; packet < 13; packet++)
        {
            lock (gate)
            {
                pump.Post(new Outbound(null, header, ReadOnlySequence<byte>.Empty, isBulk));
            }
        }

        await Eventually.HoldsAsync(() => port.Calls == 13 && !reported.IsEmpty);
        await pump.DisposeAsync();
        Assert.IsType<NotSupportedException>(Assert.Single(reported));
    }

    private sealed class FailingPort(int failures) : IPacketPort
    {
        private int _calls;

        public int Calls => Volatile.Read(ref _calls);

        public int MaximumPacketBytes => int.MaxValue;

        public ValueTask SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken) =>
            Interlocked.Increment(ref _calls) <= failures ? throw new NotSupportedException("injected") : ValueTask.CompletedTask;
    }
}
