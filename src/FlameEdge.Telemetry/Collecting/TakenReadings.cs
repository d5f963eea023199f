using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using FlameEdge.Channels;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>
/// Remembers a hash of each topic's last message. A broker repeats retained messages at every connection, but a reading must count once.
/// </summary>
/// <param name="mostTopics">The maximum number of topics remembered. Retained messages of further topics are ignored.</param>
internal sealed class TakenReadings(int mostTopics)
{
    private const int EntryBytes = 2 * sizeof(ulong);
    private readonly Dictionary<ulong, ulong> _last = [];

    /// <summary>True if the dataset has never had a reading.</summary>
    public bool IsEmpty => _last.Count == 0;

    /// <summary>Notes a message; true if the broker repeats one that was taken before.</summary>
    public bool IsRepeated(TopicMessage message)
    {
        var topic = XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(message.Topic));
        var payload = XxHash3.HashToUInt64(message.Payload.Span);
        var isKnown = _last.TryGetValue(topic, out var known);
        if (message.IsRetained && (isKnown ? known == payload : _last.Count >= mostTopics))
        {
            return true;
        }

        if (isKnown || _last.Count < mostTopics)
        {
            _last[topic] = payload;
        }

        return false;
    }

    /// <summary>Serializes all hashes, with 16 bytes per topic.</summary>
    public byte[] ToBytes()
    {
        var bytes = new byte[_last.Count * EntryBytes];
        var rest = bytes.AsSpan();
        foreach (var (topic, payload) in _last)
        {
            BinaryPrimitives.WriteUInt64LittleEndian(rest, topic);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[sizeof(ulong)..], payload);
            rest = rest[EntryBytes..];
        }

        return bytes;
    }

    /// <summary>Restores the hashes of an earlier run.</summary>
    public void Restore(ReadOnlySpan<byte> bytes)
    {
        for (; bytes.Length >= EntryBytes && _last.Count < mostTopics; bytes = bytes[EntryBytes..])
        {
            _last[BinaryPrimitives.ReadUInt64LittleEndian(bytes)] = BinaryPrimitives.ReadUInt64LittleEndian(bytes[sizeof(ulong)..]);
        }
    }
}
