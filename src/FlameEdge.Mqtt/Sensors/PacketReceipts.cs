using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Channels;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>The acknowledgements of one connection of a lasting session, in the order of their packets. Thread-safe.</summary>
/// <remarks>A broker sends a packet again if a cut has swallowed its acknowledgement. Its number shows that it is no new reading.</remarks>
/// <param name="deliver">Gets each new message with QoS 1.</param>
/// <param name="send">Sends the acknowledgements that are due, on the link's present connection.</param>
internal sealed class PacketReceipts(Action<MqttApplicationMessage, Receipt> deliver, Action send)
{
    /// <summary>The packets that a broker of MQTT 5 may send without an acknowledgement.</summary>
    public const ushort Window = 1024;

    private const int MaxUnconfirmed = 4 * Window;

    private static readonly TimeSpan s_crowdedPause = TimeSpan.FromMilliseconds(10);

    private readonly Lock _gate = new();
    private readonly Queue<(ushort Number, Receipt Receipt)> _open = new();
    private readonly Queue<(ushort Number, Receipt Receipt)> _sent = new();
    private readonly Dictionary<ushort, Receipt> _former = [];

    // For each unanswered ping, the count of acknowledgements before it.
    private readonly Queue<long> _pings = new();
    private readonly Signal _answered = new();
    private long _confirmed;
    private long _received;
    private bool? _keepsNumbers;
    private volatile bool _isBacklog = true;

    /// <summary>Returns true if the readers are too far behind for more of the backlog.</summary>
    public Func<bool> IsCrowded { get; init; } = static () => false;

    /// <summary>The clock of <see cref="WaitForRoomAsync"/>.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>True until the broker has sent what it kept for this session.</summary>
    public bool IsBacklog => _isBacklog;

    /// <summary>The packets with QoS 1 so far, apart from retained ones.</summary>
    public long Received => Interlocked.Read(ref _received);

    /// <summary>Completes with the broker's next answer to a ping.</summary>
    public Task NextAnswer => _answered.Next;

    /// <summary>Waits while the readers are too far behind for more of the backlog.</summary>
    public async Task WaitForRoomAsync(CancellationToken cancellationToken)
    {
        while (IsBacklog && IsCrowded())
        {
            await Task.Delay(s_crowdedPause, Time, cancellationToken);
        }
    }

    /// <summary>The oldest receipt that is not sent; null for none.</summary>
    public Receipt? Oldest
    {
        get
        {
            lock (_gate)
            {
                return _open.TryPeek(out var oldest) ? oldest.Receipt : null;
            }
        }
    }

    /// <summary>Takes over the packets of the last connection that the broker may send again.</summary>
    public void Follow(PacketReceipts last)
    {
        lock (last._gate)
        {
            foreach (var (number, receipt) in last._former.Select(static one => (one.Key, one.Value)).Concat(last._sent).Concat(last._open))
            {
                _former[number] = receipt;
            }
        }
    }

    /// <summary>Records that the broker has nothing more from the time before this connection.</summary>
    public void EndBacklog()
    {
        _isBacklog = false;
        lock (_gate)
        {
            ForgetFormer();
        }
    }

    /// <summary>Takes a packet.</summary>
    /// <param name="message">Null for one that is too large.</param>
    /// <param name="isAgain">The packet's flag DUP.</param>
    public void Take(MqttApplicationMessage? message, ushort number, bool isAgain)
    {
        var mark = message is null ? 0 : MarkOf(message, number);
        Receipt receipt;
        lock (_gate)
        {
            _received += message?.Retain == true ? 0 : 1;

            // RabbitMQ counts from 1 on each connection, so its numbers identify nothing.
            _keepsNumbers ??= number != 1;
            isAgain &= _keepsNumbers.Value;
            if (!isAgain)
            {
                ForgetFormer();
            }
            else if (_former.Remove(number, out var known) && known.Mark == mark)
            {
                _open.Enqueue((number, known));
                return;
            }

            receipt = new(mark, send) { IsRedelivered = isAgain };
            _open.Enqueue((number, receipt));
        }

        if (message is not null)
        {
            deliver(message, receipt);
        }

        receipt.Release();
    }

    /// <summary>Writes the acknowledgements that are due. MQTT allows none before those of earlier packets.</summary>
    public void WriteDue(IBufferWriter<byte> packets)
    {
        lock (_gate)
        {
            while (_open.TryPeek(out var oldest) && oldest.Receipt.IsDue)
            {
                Write(packets, oldest.Number);
                _sent.Enqueue(_open.Dequeue());
            }

            ConfirmUpTo(_confirmed + _sent.Count - MaxUnconfirmed);
        }
    }

    /// <summary>Writes the acknowledgement of a packet.</summary>
    public static void Write(IBufferWriter<byte> packets, ushort number)
    {
        Span<byte> packet = [(int)MqttControlPacketType.PubAck << 4, sizeof(ushort), 0, 0];
        BinaryPrimitives.WriteUInt16BigEndian(packet[2..], number);
        packets.Write(packet);
    }

    /// <summary>Records that a ping follows the acknowledgements so far.</summary>
    public void NotePing()
    {
        lock (_gate)
        {
            _pings.Enqueue(_confirmed + _sent.Count);
        }
    }

    /// <summary>Records the answer to the oldest ping. The broker has read all that came before it.</summary>
    public void NoteAnswer()
    {
        lock (_gate)
        {
            ConfirmUpTo(_pings.TryDequeue(out var count) ? count : 0);
        }

        _answered.Send();
    }

    // The content only guards against a broker that gives a number to another packet. Equal readings have different numbers.
    private static ulong MarkOf(MqttApplicationMessage message, ushort number) =>
        XxHash3.HashToUInt64(message.Payload.FirstSpan, (long)XxHash3.HashToUInt64(MemoryMarshal.AsBytes(message.Topic.AsSpan()), number));

    private void ConfirmUpTo(long count)
    {
        for (; _confirmed < count; _confirmed++)
        {
            _sent.Dequeue().Receipt.IsConfirmed = true;
        }
    }

    // A broker repeats packets before it sends new ones.
    private void ForgetFormer()
    {
        foreach (var receipt in _former.Values)
        {
            receipt.IsConfirmed = true;
        }

        _former.Clear();
    }
}
