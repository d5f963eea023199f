using System.Net;
using System.Net.Sockets;

namespace FlameEdge.Testing.Lines;

/// <summary>A line between clients and a broker on this machine that misbehaves on demand.</summary>
public sealed class LineProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Func<int> _brokerPort;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private readonly List<LineCable> _cables = [];
    private readonly List<long> _connects = [];
    private readonly int[] _counts = new int[16];
    private readonly Task _accepting;
    private PacketRule[] _rules = [];

    /// <param name="brokerPort">Where the broker listens, asked at every connection.</param>
    public LineProxy(Func<int> brokerPort)
    {
        _brokerPort = brokerPort;
        _listener.Start(backlog: 4096);
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _accepting = AcceptAsync();
    }

    /// <summary>Where clients connect.</summary>
    public int Port { get; }

    /// <summary>Bytes a second towards the broker, for connections made from now on; null for no limit.</summary>
    public int? BytesPerSecond { get; set; }

    /// <summary>The clock on which bytes take their time.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Receives each packet that the broker sends over the line.</summary>
    public Action<byte[]>? Sent { get; init; }

    /// <summary>The longest time for which the broker has waited for a client's next packet.</summary>
    public TimeSpan LongestSilence => Cables().Max(static cable => cable.LongestSilence);

    /// <summary>True while new connections are refused. They are counted all the same.</summary>
    public bool IsRefusing { get; set; }

    /// <summary>True while the broker's retained messages wait until a live one has passed.</summary>
    public bool HoldsRetained { get; set; }

    /// <summary>Connections that clients have begun.</summary>
    public int Connects => Times().Length;

    /// <summary>Connections that last.</summary>
    public int Present => Cables().Count(static cable => !cable.IsOver);

    /// <summary>How many packets of a type the broker has sent.</summary>
    public int Count(PacketType type) => Volatile.Read(ref _counts[(int)type]);

    /// <summary>Drops some of the broker's packets.</summary>
    public void Drop(PacketType type, int skip = 0, int times = 1) => Add(new(type, skip, times, static _ => null));

    /// <summary>Puts another reason code into some of the broker's answers. In an answer to several filters it is the last one's.</summary>
    public void Answer(PacketType type, byte reason, int skip = 0, int times = 1) => Add(new(type, skip, times, packet => type switch
                {
                    // A success may leave the code out: the identifier alone is two bytes long.
                    PacketType.PubAck => [packet[0], 3, packet[2], packet[3], reason],
                    PacketType.ConnAck => [.. packet[..3], reason, .. packet[4..]],
                    _ => [.. packet[..^1], reason],
                }));

    /// <summary>Ends every present connection: with FIN, as a broker that stops, or with RST, as one that is killed.</summary>
    public void End(bool withReset = false)
    {
        foreach (var cable in Cables())
        {
            cable.End(withReset);
        }
    }

    /// <summary>Ends one connection, counted from 0 in the order in which they were made.</summary>
    public void EndOne(int number) => Cables()[number].End(withReset: false);

    /// <summary>Lets all further packets pass unchanged.</summary>
    public void ClearRules() => _rules = [];

    /// <summary>Carries nothing more on the present connections and leaves them open.</summary>
    public void Stall()
    {
        foreach (var cable in Cables())
        {
            cable.IsStalled = true;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        _listener.Stop();
        await _accepting;
        End(withReset: true);
        await Task.WhenAll(Cables().Select(static cable => cable.Over));
    }

    internal byte[]? Pass(byte[] packet)
    {
        Interlocked.Increment(ref _counts[packet[0] >> 4]);
        Sent?.Invoke(packet);
        foreach (var rule in _rules)
        {
            if (rule.Apply(packet) is not { } changed)
            {
                return null;
            }

            packet = changed;
        }

        return packet;
    }

    private void Add(PacketRule rule) => _rules = [.. _rules, rule];

    private LineCable[] Cables()
    {
        lock (_gate)
        {
            return [.. _cables];
        }
    }

    private long[] Times()
    {
        lock (_gate)
        {
            return [.. _connects];
        }
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                var client = await _listener.AcceptSocketAsync(_stopping.Token);
                lock (_gate)
                {
                    _connects.Add(TimeProvider.System.GetTimestamp());
                }

                if (IsRefusing || await LineCable.LayAsync(client, _brokerPort(), this, _stopping.Token) is not { } cable)
                {
                    LineCable.End(client, withReset: true);
                    continue;
                }

                lock (_gate)
                {
                    _cables.Add(cable);
                }
            }
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or SocketException or ObjectDisposedException or InvalidOperationException)
        {
            // Disposed.
        }
    }
}
