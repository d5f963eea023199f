using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>A line to a broker with a limited rate, on any clock. It records the transfer packets, and can lose them.</summary>
internal sealed class ThinLine : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentQueue<Crossing> _crossings = [];
    private readonly TimeProvider _time;
    private readonly LineDirection _up;
    private readonly LineDirection _down;
    private readonly Task _accepting;

    public ThinLine(int brokerPort, int bytesPerSecond, TimeProvider time)
    {
        _time = time;
        _up = new(bytesPerSecond, time);
        _down = new(bytesPerSecond, time);
        _listener.Start();
        _accepting = AcceptAsync(brokerPort);
    }

    /// <summary>Where clients connect.</summary>
    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>Chooses the packets to lose. They are acknowledged, so only the transfer protocol can repair the loss.</summary>
    public Predicate<Crossing> Loses { get; set; } = static _ => false;

    /// <summary>The transfer packets, in their order.</summary>
    public IReadOnlyCollection<Crossing> Crossings => _crossings;

    /// <summary>The most bytes that have waited at once for the way to the clients.</summary>
    public long LongestQueueDown => _down.LongestQueue;

    public void SetRate(int bytesPerSecond) => _up.BytesPerSecond = _down.BytesPerSecond = bytesPerSecond;

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _accepting;
        _listener.Dispose();
        _up.Dispose();
        _down.Dispose();
        _stopping.Dispose();
    }

    private async Task AcceptAsync(int brokerPort)
    {
        List<Task> connections = [];
        try
        {
            while (true)
            {
                connections.Add(ConnectAsync(await _listener.AcceptSocketAsync(_stopping.Token), brokerPort));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ConnectAsync(Socket accepted, int brokerPort)
    {
        using var client = accepted;
        using var broker = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token);
        client.NoDelay = true;
        await broker.ConnectAsync(IPAddress.Loopback, brokerPort);
        var up = _up.Open(broker, ending.Token);
        var down = _down.Open(client, ending.Token);
        Task[] parts =
        [
            up.Writing,
            down.Writing,
            ReadAsync(client, isUp: true, up.Queue, down.Queue, ending.Token),
            ReadAsync(broker, isUp: false, down.Queue, up.Queue, ending.Token),
        ];
        await Task.WhenAny(parts);
        await ending.CancelAsync();
        try
        {
            await Task.WhenAll(parts);
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException or SocketException)
        {
            // One side has ended the connection.
        }
    }

    private async Task ReadAsync(Socket source, bool isUp, Action<byte[]> forward, Action<byte[]> answer, CancellationToken ending)
    {
        await using var stream = new NetworkStream(source);
        while (await PacketReader.ReadAsync(stream, ending) is { } packet)
        {
            if (Crossing.Read(packet, isUp, _time.GetUtcNow()) is not { } crossing)
            {
                forward(packet);
            }
            else if (Loses(crossing))
            {
                _crossings.Enqueue(crossing with { IsLost = true });
                answer(crossing.Acknowledgement);
            }
            else
            {
                _crossings.Enqueue(crossing);
                forward(packet);
            }
        }
    }
}
