using System.Net;
using System.Net.Sockets;

namespace FlameEdge.Testing.Lines;

/// <summary>One connection over a <see cref="LineProxy"/>.</summary>
internal sealed class LineCable
{
    // About what a packet of a network carries: a slow line is slow evenly.
    private const int PieceBytes = 1460;

    private const int Message = 3;

    private readonly Socket _client;
    private readonly Socket _broker;

    private LineCable(Socket client, Socket broker, LineProxy line)
    {
        _client = client;
        _broker = broker;
        Over = Task.WhenAll(CarryAsync(line.BytesPerSecond), AnswerAsync(line));
    }

    /// <summary>Completes when both directions have ended.</summary>
    public Task Over { get; }

    public bool IsOver => Over.IsCompleted;

    public bool IsStalled { get; set; }

    /// <summary>Connects a client on; null where the broker does not listen.</summary>
    public static async Task<LineCable?> LayAsync(Socket client, int port, LineProxy line, CancellationToken cancellationToken)
    {
        var broker = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await broker.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port), cancellationToken);
        }
        catch (SocketException)
        {
            broker.Dispose();
            return null;
        }

        client.NoDelay = true;
        return new LineCable(client, broker, line);
    }

    public static void End(Socket socket, bool withReset)
    {
        try
        {
            if (withReset)
            {
                socket.LingerState = new LingerOption(enable: true, seconds: 0);
            }
            else
            {
                socket.Shutdown(SocketShutdown.Both);
            }
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // It has ended by itself.
        }

        socket.Dispose();
    }

    public void End(bool withReset)
    {
        End(_client, withReset);
        End(_broker, withReset);
    }

    private async Task CarryAsync(int? bytesPerSecond)
    {
        var piece = new byte[bytesPerSecond is null ? 64 * PieceBytes : PieceBytes];
        try
        {
            for (int read; (read = await _client.ReceiveAsync(piece)) > 0; )
            {
                if (bytesPerSecond is { } rate)
                {
                    // A slow line carries real sockets, so its bytes take real time.
                    await Task.Delay(TimeSpan.FromSeconds((double)read / rate), TimeProvider.System);
                }

                if (!IsStalled)
                {
                    await _broker.SendAsync(piece.AsMemory(0, read));
                }
            }
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // Ended.
        }

        End(withReset: false);
    }

    private async Task AnswerAsync(LineProxy line)
    {
        try
        {
            await using var stream = new NetworkStream(_broker);
            await using var buffered = new BufferedStream(stream, 64 * 1024);
            List<byte[]> held = [];
            while (await PacketReader.ReadAsync(buffered, CancellationToken.None) is { } packet)
            {
                if (IsStalled || line.Pass(packet) is not { } passed)
                {
                    continue;
                }

                var isMessage = packet[0] >> 4 == Message;
                if (line.HoldsRetained && isMessage && (packet[0] & 1) != 0)
                {
                    held.Add(passed);
                    continue;
                }

                await _client.SendAsync(passed);
                if (isMessage)
                {
                    await _client.SendAsync(held.SelectMany(static late => late).ToArray());
                    held.Clear();
                }
            }
        }
        catch (Exception exception) when (exception is IOException or SocketException or ObjectDisposedException)
        {
            // Ended.
        }

        End(withReset: false);
    }
}
