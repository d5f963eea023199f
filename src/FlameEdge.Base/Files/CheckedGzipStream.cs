using System.IO.Compression;

namespace FlameEdge.Files;

/// <summary>
/// Unpacks a gzip file and detects truncation. The file may have several members, as after <c>cat a.gz b.gz</c> or log rotation.
/// </summary>
/// <remarks>
/// The runtime's stream checks each member, but treats the end of a truncated file as the end of the data. A dataset would silently lose
/// rows. So this class appends a marker member, which is unpacked only if all members before it are complete.
/// </remarks>
internal sealed class CheckedGzipStream : ForwardStream
{
    private const int LeastBytes = 18; // Header and trailer.
    private static readonly byte[] s_mark = "the end of a whole gzip file"u8.ToArray();
    private static readonly byte[] s_packedMark = Pack(s_mark);

    private readonly GZipStream _unpacked;
    private readonly byte[] _buffer = new byte[32 << 10];
    private int _start;
    private int _end;

    /// <summary>Starts at the front of a seekable file, which stays open.</summary>
    /// <exception cref="InvalidDataException">The file is too short to be a gzip file.</exception>
    public CheckedGzipStream(Stream file)
    {
        if (file.Length < LeastBytes)
        {
            throw new InvalidDataException("The file is shorter than an empty gzip file.");
        }

        file.Seek(0, SeekOrigin.Begin);
        _unpacked = new GZipStream(new FollowedStream(file, s_packedMark), CompressionMode.Decompress);
    }

    /// <inheritdoc/>
    public override int Read(Span<byte> buffer)
    {
        // Holds back the last bytes, which may be the marker.
        while (_end - _start <= s_mark.Length)
        {
            _buffer.AsSpan(_start, _end - _start).CopyTo(_buffer);
            (_start, _end) = (0, _end - _start);
            var read = _unpacked.Read(_buffer, _end, _buffer.Length - _end);
            if (read == 0)
            {
                return _buffer.AsSpan(0, _end).SequenceEqual(s_mark)
                    ? 0
                    : throw new InvalidDataException("The file ends within its data, or other data follows.");
            }

            _end += read;
        }

        var length = Math.Min(buffer.Length, _end - _start - s_mark.Length);
        _buffer.AsSpan(_start, length).CopyTo(buffer);
        _start += length;
        return length;
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _unpacked.Dispose();
        }

        base.Dispose(disposing);
    }

    private static byte[] Pack(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }
}
