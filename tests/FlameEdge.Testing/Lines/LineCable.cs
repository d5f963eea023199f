using System.Net;
using System.Net.Sockets;

namespace FlameEdge.Testing.Lines;

/// <summary>One connection over a <see cref="LineProxy"/>.</summary>
internal sealed class LineCable
{
    private readonly Socket _client;
    private readonly Socket _broker;

    private LineCable(Socket client, Socket broker, LineProxy line)
    {
        _client = client;
        _broker = broker;
        Over = Task.WhenAll(CarryAsync(line), AnswerAsync(line));
    }

    /// <summary>Completes when both directions have ended.</summary>
    public Task Over { get; }

    public bool IsOver => Over.IsCompleted;

    public bool IsStalled { get; set; }

    /// <summary>The longest time from one whole packet of the client to the next.</summary>
    public TimeSpan LongestSilence { get; private set; }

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

    private async Task CarryAsync(LineProxy line)
    {
        var bytesPerSecond = line.BytesPerSecond;
        var last = line.Time.GetTimestamp();
        try
        {
            await using var stream = new NetworkStream(_client);
            while (await PacketReader.ReadAsync(stream, CancellationToken.None) is { } packet)
            {
                if (bytesPerSecond is { } rate)
                {
                    await Task.Delay(TimeSpan.FromSeconds((double)packet.Length / rate), line.Time);
                }

                LongestSilence = TimeSpan.FromTicks(Math.Max(LongestSilence.Ticks, line.Time.GetElapsedTime(last).Ticks));
                last = line.Time.GetTimestamp();
                if (!IsStalled)
                {
                    await _broker.SendAsync(packet);
                }
            }
        }
        catch (Exception exception) when (exception is IOException or SocketException or ObjectDisposedException)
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

                var isMessage = packet[0] >> 4 == (int)PacketType.Publish;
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
