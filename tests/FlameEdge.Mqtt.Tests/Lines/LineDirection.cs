using System.Net.Sockets;
using System.Threading.Channels;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>One direction of a <see cref="ThinLine"/>. Its connections share the rate evenly, and each keeps its order.</summary>
internal sealed class LineDirection : IDisposable
{
    // The period of the exchange's own timer, so that both need the same steps of a virtual clock.
    private static readonly TimeSpan s_step = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly List<Flow> _flows = [];
    private readonly ITimer _timer;

    public LineDirection(int bytesPerSecond, TimeProvider time)
    {
        BytesPerSecond = bytesPerSecond;
        _timer = time.CreateTimer(_ => Carry(), null, s_step, s_step);
    }

    public int BytesPerSecond { get; set; }

    /// <summary>The most bytes that have waited at once.</summary>
    public long LongestQueue { get; private set; }

    /// <summary>Adds a connection. Returns what queues a packet for it, and the task that writes to the socket.</summary>
    public (Action<byte[]> Queue, Task Writing) Open(Socket target, CancellationToken cancellationToken)
    {
        var flow = new Flow();
        lock (_gate)
        {
            _flows.Add(flow);
        }

        return (Queue, WriteAsync());

        void Queue(byte[] packet)
        {
            lock (_gate)
            {
                flow.Waiting.AddLast(packet);
                LongestQueue = Math.Max(LongestQueue, _flows.SelectMany(static one => one.Waiting).Sum(static one => (long)one.Length));
            }
        }

        async Task WriteAsync()
        {
            await foreach (var part in flow.Carried.Reader.ReadAllAsync(cancellationToken))
            {
                await target.SendAsync(part, cancellationToken);
            }
        }
    }

    public void Dispose() => _timer.Dispose();

    private void Carry()
    {
        lock (_gate)
        {
            var left = (int)(BytesPerSecond * s_step.TotalSeconds);
            while (_flows.FindAll(static flow => flow.Waiting.Count > 0) is { Count: > 0 } busy && left >= busy.Count)
            {
                var share = left / busy.Count;
                left -= busy.Sum(flow => flow.Carry(share));
            }
        }
    }

    private sealed class Flow
    {
        public LinkedList<ReadOnlyMemory<byte>> Waiting { get; } = [];

        public Channel<ReadOnlyMemory<byte>> Carried { get; } = Channel.CreateUnbounded<ReadOnlyMemory<byte>>();

        public int Carry(int mostBytes)
        {
            var packet = Waiting.First();
            var bytes = Math.Min(mostBytes, packet.Length);
            Carried.Writer.TryWrite(packet[..bytes]);
            Waiting.RemoveFirst();
            if (bytes < packet.Length)
            {
                Waiting.AddFirst(packet[bytes..]);
            }

            return bytes;
        }
    }
}
