using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using FlameEdge.Files;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Adapter;
using MQTTnet.Channel;
using MQTTnet.Exceptions;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt;

/// <summary>
/// The layer between the client library and the socket. It delivers messages from the read buffer and acknowledges them, bypassing the
/// library.
/// </summary>
/// <remarks>
/// The library copies every message twice and queues it without a limit. Here the handler runs on the reading thread, so a slow handler
/// slows the broker down. A message of a quarter of a megabyte allocates only its topic. The library handles all other packets.
/// </remarks>
internal sealed class WireAdapter(
    IMqttChannel channel,
    MqttPacketFormatterAdapter formatter,
    Action<MqttApplicationMessage> received,
    Action<string, int> skipped,
    ConnectionWatch watch
) : IMqttChannelAdapter
{
    // Many small packets are read by one call; the rest of a large one goes straight into a buffer of its size.
    private const int SmallBytes = 16 * 1024;

    /// <summary>
    /// The limit for a received packet. It is above the largest packet that FlameEdge sends: PacketHeader.MaximumChunkBytes plus headers.
    /// </summary>
    public const int LargestPacketBytes = 20 * 1024 * 1024;

    /// <summary>A larger packet gets a buffer of its own, which its reader may keep. The pool would double it and never free it.</summary>
    public const int LargestPooledBytes = 2 * 1024 * 1024;

    private const int PublishType = 3;
    private const int DuplicateFlag = 8;

    private readonly AsyncLock _writing = new();
    private readonly byte[] _small = new byte[SmallBytes];
    private readonly ArrayBufferWriter<byte> _acknowledgements = new(256);
    private byte[] _leading = new byte[512];
    private int _start;
    private int _end;
    private int _isSendingDue;
    private volatile bool _isDisposed;

    public long BytesReceived { get; private set; }

    public long BytesSent { get; private set; }

    public X509Certificate2? ClientCertificate => channel.ClientCertificate;

    public EndPoint? RemoteEndPoint => channel.RemoteEndPoint;

    public EndPoint? LocalEndPoint => channel.LocalEndPoint;

    public bool IsSecureConnection => channel.IsSecureConnection;

    public MqttPacketFormatterAdapter PacketFormatterAdapter => formatter;

    /// <summary>Longest time for <see cref="ConnectAsync"/>.</summary>
    public TimeSpan OpenTimeout { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>Holds each acknowledgement back until the message is read; null to send it at once.</summary>
    public PacketReceipts? Receipts { get; init; }

    public async Task ConnectAsync(CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(OpenTimeout, TimeProvider.System, cancellationToken);
        try
        {
            await channel.ConnectAsync(deadline.Token);
        }
        catch (Exception exception) when (deadline.IsOver && ConnectionTrouble.Is(exception))
        {
            throw new MqttCommunicationTimedOutException(exception);
        }
    }

    public Task DisconnectAsync(CancellationToken cancellationToken) => channel.DisconnectAsync(cancellationToken);

    public void ResetStatistics()
    {
        BytesReceived = 0;
        BytesSent = 0;
    }

    public void Dispose()
    {
        _isDisposed = true;
        channel.Dispose();
    }

    /// <summary>Returns the next packet that is not a message; null if the broker has closed the connection.</summary>
    public async Task<MqttPacket?> ReceivePacketAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            if (!FixedHeader.TryRead(_small.AsSpan(_start, _end - _start), out var header))
            {
                await AcknowledgeAsync(cancellationToken);
                await (Receipts?.WaitForRoomAsync(cancellationToken) ?? Task.CompletedTask);
                if (!await FillAsync(cancellationToken))
                {
                    return null;
                }

                continue;
            }

            var isBuffered = _end - _start - header.Bytes >= header.BodyBytes;
            var large = isBuffered ? [] : TryRent(header.BodyBytes);
            if (large is null)
            {
                if (!await SkipAsync(header, cancellationToken))
                {
                    return null;
                }

                continue;
            }

            _start += header.Bytes;
            if (isBuffered)
            {
                var body = new ArraySegment<byte>(_small, _start, header.BodyBytes);
                _start += header.BodyBytes;
                if (Take(header, body) is { } packet)
                {
                    return packet;
                }

                continue;
            }

            watch.BeginsLarge();
            try
            {
                if (!await ReadRestAsync(large, header.BodyBytes, cancellationToken))
                {
                    return null;
                }

                if (Take(header, new(large, 0, header.BodyBytes)) is { } packet)
                {
                    return packet;
                }
            }
            finally
            {
                watch.EndsLarge();
                if (header.BodyBytes <= LargestPooledBytes)
                {
                    ArrayPool<byte>.Shared.Return(large);
                }
            }
        }
    }

    public async Task SendPacketAsync(MqttPacket packet, CancellationToken cancellationToken)
    {
        if (packet is MqttConnectPacket connect)
        {
            // The library is set to the longest keep-alive period, because ConnectionWatch sends the pings. The broker needs the real
            // period.
            connect.KeepAlivePeriod = (ushort)Math.Min(Math.Ceiling(watch.KeepAlive.TotalSeconds), ushort.MaxValue);
        }

        var identifier = packet is MqttPublishPacket or MqttSubscribePacket or MqttUnsubscribePacket
            ? ((MqttPacketWithIdentifier)packet).PacketIdentifier
            : (ushort)0;
        using var held = await _writing.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var encoded = formatter.Encode(packet);
        watch.Writes(identifier);
        if (packet is MqttPingReqPacket)
        {
            Receipts?.NotePing();
        }

        await WriteAsync(encoded, cancellationToken);
        watch.Wrote(identifier);
        formatter.Cleanup();
    }

    /// <summary>Sends the acknowledgements that are due, in one write. With <see cref="Receipts"/>, any thread may call it.</summary>
    public async ValueTask AcknowledgeAsync(CancellationToken cancellationToken)
    {
        var isDue = Receipts is null ? _acknowledgements.WrittenCount > 0 : Receipts.Oldest is { IsDue: true };
        if (!isDue || Interlocked.Exchange(ref _isSendingDue, 1) == 1)
        {
            return;
        }

        using var held = await _writing.EnterAsync(cancellationToken);
        Interlocked.Exchange(ref _isSendingDue, 0);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        Receipts?.WriteDue(_acknowledgements);
        if (_acknowledgements.WrittenCount > 0)
        {
            BytesSent += _acknowledgements.WrittenCount;
            await channel.WriteAsync(new ReadOnlySequence<byte>(_acknowledgements.WrittenMemory), true, cancellationToken);
            _acknowledgements.ResetWrittenCount();
        }
    }

    // Null for a packet that is beyond the limit, or for which no memory is left. It must not end the connection.
    private static byte[]? TryRent(int bytes)
    {
        if (bytes is <= LargestPooledBytes or > LargestPacketBytes)
        {
            return bytes > LargestPacketBytes ? null : ArrayPool<byte>.Shared.Rent(bytes);
        }

        try
        {
            HeapRoom.MakeFor(bytes);
            return GC.AllocateUninitializedArray<byte>(bytes);
        }
        catch (OutOfMemoryException)
        {
            return null;
        }
    }

    /// <summary>Handles a message here, and gives any other packet to the library.</summary>
    private MqttPacket? Take(FixedHeader header, ArraySegment<byte> body)
    {
        var quality = (header.First >> 1) & 3;
        if (header.First >> 4 != PublishType || quality > (int)MqttQualityOfServiceLevel.AtLeastOnce)
        {
            // Copy the body, because the decoded packet may keep a reference to it.
            var packet = formatter.Decode(new ReceivedMqttPacket(header.First, body.ToArray(), header.Bytes + header.BodyBytes));
            if (packet is MqttPubAckPacket or MqttSubAckPacket or MqttUnsubAckPacket)
            {
                watch.Answered(((MqttPacketWithIdentifier)packet).PacketIdentifier);
            }
            else if (packet is MqttPingRespPacket)
            {
                Receipts?.NoteAnswer();
            }

            return packet;
        }

        var topicBytes = Require(body, 2) ? BinaryPrimitives.ReadUInt16BigEndian(body) : 0;
        var at = 2 + topicBytes + (quality > 0 ? 2 : 0);
        Require(body, at);
        var topic = Encoding.UTF8.GetString(body.AsSpan(2, topicBytes));
        List<uint>? tags = null;
        if (formatter.ProtocolVersion == MqttProtocolVersion.V500)
        {
            at += FixedHeader.TryReadLength(body.AsSpan(at), out var length, out var lengthBytes) ? lengthBytes + length : body.Count + 1;
            Require(body, at);
            tags = Receipts is null ? null : FilterTags.Read(body.AsSpan(at - length, length));
        }

        watch.Progressed();
        var message = new MqttApplicationMessage
        {
            Topic = topic,
            Payload = new ReadOnlySequence<byte>(body.Array!, body.Offset + at, body.Count - at), // Every segment here has an array.
            Retain = (header.First & 1) != 0,
            SubscriptionIdentifiers = tags,
            QualityOfServiceLevel = (MqttQualityOfServiceLevel)quality,
        };
        received(message);
        if (quality > 0)
        {
            Note(header, body.AsSpan(2 + topicBytes), message);
        }

        return null;
    }

    private static bool Require(ArraySegment<byte> body, int bytes) =>
        body.Count >= bytes
            ? true
            : throw new MqttProtocolViolationException($"the broker sends a message of {body.Count} bytes whose header is incomplete");

    private void Note(FixedHeader header, ReadOnlySpan<byte> identifier, MqttApplicationMessage? message)
    {
        var number = BinaryPrimitives.ReadUInt16BigEndian(identifier);
        if (Receipts is null)
        {
            PacketReceipts.Write(_acknowledgements, number);
            return;
        }

        Receipts.Take(message, number, isAgain: (header.First & DuplicateFlag) != 0);
    }

    /// <summary>
    /// Skips an oversized message and acknowledges it. If it were refused, a retained message would arrive again on every connection.
    /// </summary>
    /// <remarks>An MQTT 5 broker knows this client's limit, and sends no oversized messages.</remarks>
    private async ValueTask<bool> SkipAsync(FixedHeader header, CancellationToken cancellationToken)
    {
        if (header.First >> 4 != PublishType)
        {
            throw new MqttProtocolViolationException(
                $"the broker sends a packet of {header.BodyBytes} bytes; at most {LargestPacketBytes} are accepted"
            );
        }

        _start += header.Bytes;
        var topicBytes = 0;
        while (_end - _start < 2 || _end - _start < 4 + (topicBytes = BinaryPrimitives.ReadUInt16BigEndian(_small.AsSpan(_start))))
        {
            if (topicBytes > SmallBytes - 4 || !await FillAsync(cancellationToken))
            {
                return false;
            }
        }

        skipped(Encoding.UTF8.GetString(_small, _start + 2, topicBytes), header.BodyBytes);
        if ((header.First & 6) != 0)
        {
            Note(header, _small.AsSpan(_start + 2 + topicBytes), message: null);
        }

        for (var left = header.BodyBytes; ; )
        {
            var here = Math.Min(left, _end - _start);
            _start = _start + here;
            left = left - here;
            if (left == 0)
            {
                return true;
            }

            if (!await FillAsync(cancellationToken))
            {
                return false;
            }
        }
    }

    private async ValueTask<bool> FillAsync(CancellationToken cancellationToken)
    {
        _small.AsSpan(_start, _end - _start).CopyTo(_small);
        (_start, _end) = (0, _end - _start);
        var read = await channel.ReadAsync(_small, _end, _small.Length - _end, cancellationToken);
        _end += read;
        BytesReceived += read;
        if (read > 0)
        {
            watch.RecordReceived();
        }

        return read > 0;
    }

    private async ValueTask<bool> ReadRestAsync(byte[] large, int bytes, CancellationToken cancellationToken)
    {
        var have = _end - _start;
        _small.AsSpan(_start, have).CopyTo(large);
        _start = 0;
        _end = 0;
        await AcknowledgeAsync(cancellationToken);
        while (have < bytes)
        {
            var read = await channel.ReadAsync(large, have, bytes - have, cancellationToken);
            if (read <= 0)
            {
                return false;
            }

            have += read;
            BytesReceived += read;
            watch.ReadLarge(read);
        }

        return true;
    }

    /// <summary>Writes the packet's small parts in one piece, and its large parts without copying.</summary>
    private async ValueTask WriteAsync(MqttPacketBuffer encoded, CancellationToken cancellationToken)
    {
        BytesSent += encoded.Length;
        var parts = encoded.Payload;
        var count = 0;
        Append(encoded.Packet);
        while (!parts.IsEmpty && parts.First.Length <= _leading.Length - count)
        {
            Append(parts.First.Span);
            parts = parts.Slice(parts.First.Length);
        }

        await channel.WriteAsync(new ReadOnlySequence<byte>(_leading, 0, count), parts.IsEmpty, cancellationToken);
        if (!parts.IsEmpty)
        {
            await channel.WriteAsync(parts, true, cancellationToken);
        }

        void Append(ReadOnlySpan<byte> part)
        {
            if (part.Length > _leading.Length - count)
            {
                Array.Resize(ref _leading, count + part.Length);
            }

            part.CopyTo(_leading.AsSpan(count));
            count += part.Length;
        }
    }
}
