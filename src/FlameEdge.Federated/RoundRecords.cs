using System.Buffers;
using System.IO.Compression;

namespace FlameEdge.Federated;

/// <summary>
/// The round records of a run, as the text that its snapshots contain. A run may have very many, so they are kept in compressed pieces.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class RoundRecords
{
    // Arrays of 85,000 bytes and more go to the large object heap, which is collected rarely.
    private const int PieceBytes = 64 << 10;
    private readonly Lock _gate = new();
    private readonly List<byte[]> _full = [];
    private readonly byte[] _last = new byte[PieceBytes];
    private int _length;

    /// <summary>Bytes so far.</summary>
    public int Length
    {
        get
        {
            lock (_gate)
            {
                return _length;
            }
        }
    }

    /// <summary>Adds text at the end.</summary>
    public void Add(ReadOnlySpan<byte> text)
    {
        lock (_gate)
        {
            while (!text.IsEmpty)
            {
                var at = _length % PieceBytes;
                var part = text[..Math.Min(text.Length, PieceBytes - at)];
                part.CopyTo(_last.AsSpan(at));
                _length = checked(_length + part.Length);
                text = text[part.Length..];
                if (_length % PieceBytes == 0)
                {
                    _full.Add(Deflate(_last));
                }
            }
        }
    }

    /// <summary>Passes the text between two offsets to <paramref name="reader"/>, one piece at a time.</summary>
    public void Read(int from, int to, Action<ReadOnlySpan<byte>> reader)
    {
        var room = ArrayPool<byte>.Shared.Rent(PieceBytes);
        try
        {
            lock (_gate)
            {
                while (from < to)
                {
                    var (piece, at) = Math.DivRem(from, PieceBytes);
                    var count = Math.Min(PieceBytes - at, to - from);
                    reader((piece < _full.Count ? Inflate(_full[piece], room) : _last).Slice(at, count));
                    from += count;
                }
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(room);
        }
    }

    private static byte[] Deflate(byte[] piece)
    {
        using var packed = new MemoryStream(PieceBytes / 2);
        using (var deflate = new DeflateStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            deflate.Write(piece);
        }

        return packed.ToArray();
    }

    private static ReadOnlySpan<byte> Inflate(byte[] packed, byte[] room)
    {
        using var inflate = new DeflateStream(new MemoryStream(packed), CompressionMode.Decompress);
        inflate.ReadExactly(room, 0, PieceBytes);
        return room;
    }
}
