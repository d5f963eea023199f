using System.Buffers.Binary;
using System.IO.Hashing;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Channels.Transfer;

/// <summary>Lists the chunks that a body's file holds, in a small second file. After a kill, only the others are requested.</summary>
/// <remarks>
/// <code>
///  0 magic "FEAJ"    4 version 1    8 body bytes    16 chunk bytes    20 chunk count    24 XXH128 of the content    40 XXH3 of bytes 0..40
/// 48 for every chunk, in the order of arrival: its index, and the low half of XXH3 of content hash and index
/// </code>
/// A record is written after its chunk and is not flushed. Data damaged by a power cut fail the final hash check and are sent again.
/// </remarks>
internal sealed class AssemblyJournal : IDisposable
{
    private const uint Magic = 0x4A414546; // "FEAJ"
    private const int HeadBytes = 48;
    private const int RecordBytes = 8;

    private readonly SafeFileHandle _file;
    private readonly PacketHeader _offer;
    private long _end = HeadBytes;

    private AssemblyJournal(SafeFileHandle file, PacketHeader offer)
    {
        _file = file;
        _offer = offer;
    }

    /// <summary>Opens or begins the journal of an offer. A damaged journal, or one for other content, is reset,
    /// and <paramref name="here"/> stays empty.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public static AssemblyJournal Open(string path, PacketHeader offer, ChunkMap here)
    {
        var journal = new AssemblyJournal(File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Delete), offer);
        if (!journal.TryRead(here))
        {
            here.Clear();
            journal.StartOver();
        }

        return journal;
    }

    /// <summary>Notes a chunk that has been written.</summary>
    public void Add(int index)
    {
        Span<byte> record = stackalloc byte[RecordBytes];
        BinaryPrimitives.WriteInt32LittleEndian(record, index);
        BinaryPrimitives.WriteUInt32LittleEndian(record[4..], MarkOf(index));
        RandomAccess.Write(_file, record, _end);
        _end += RecordBytes;
    }

    /// <summary>Forgets all chunks.</summary>
    public void StartOver()
    {
        RandomAccess.SetLength(_file, 0);
        RandomAccess.Write(_file, Head(), 0);
        _end = HeadBytes;
    }

    public void Dispose() => _file.Dispose();

    private bool TryRead(ChunkMap here)
    {
        // Each chunk is recorded once, so a longer file is not a valid journal and is not read.
        var length = RandomAccess.GetLength(_file);
        if (length < HeadBytes || length > HeadBytes + (long)RecordBytes * _offer.ChunkCount || (length - HeadBytes) % RecordBytes != 0)
        {
            return false;
        }

        var bytes = new byte[length];
        if (RandomAccess.Read(_file, bytes, 0) != length || !bytes.AsSpan(0, HeadBytes).SequenceEqual(Head()))
        {
            return false;
        }

        for (var at = HeadBytes; at < length; at += RecordBytes)
        {
            var index = BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at));
            if (
                (uint)index >= (uint)_offer.ChunkCount
                || BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(at + 4)) != MarkOf(index)
                || !here.Add(index)
            )
            {
                return false;
            }
        }

        _end = length;
        return true;
    }

    private byte[] Head()
    {
        var head = new byte[HeadBytes];
        BinaryPrimitives.WriteUInt32LittleEndian(head, Magic);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(4), 1);
        BinaryPrimitives.WriteInt64LittleEndian(head.AsSpan(8), _offer.BodyBytes);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(16), _offer.ChunkBytes);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(20), _offer.ChunkCount);
        BinaryPrimitives.WriteUInt128LittleEndian(head.AsSpan(24), _offer.ContentHash);
        BinaryPrimitives.WriteUInt64LittleEndian(head.AsSpan(40), XxHash3.HashToUInt64(head.AsSpan(0, 40)));
        return head;
    }

    private uint MarkOf(int index)
    {
        Span<byte> bytes = stackalloc byte[20];
        BinaryPrimitives.WriteUInt128LittleEndian(bytes, _offer.ContentHash);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[16..], index);
        return (uint)XxHash3.HashToUInt64(bytes);
    }
}
