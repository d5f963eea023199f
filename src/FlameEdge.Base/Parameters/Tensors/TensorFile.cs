using System.Buffers;
using System.Numerics;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Tensors;

/// <summary>A safetensors file. Only its header is in memory, and values are read when they are needed.</summary>
/// <remarks>Thread-safe. The file stays open, so its content stays the same when another file replaces it.</remarks>
internal sealed class TensorFile : IDisposable
{
    /// <summary>The size of the pieces in which values are copied. A piece stays in the processor's cache.</summary>
    public const int PieceBytes = 256 << 10;

    private readonly Lock _gate = new();
    private readonly Stream _stream;
    private readonly long _start;

    /// <summary>Reads the header, and takes ownership of the stream.</summary>
    /// <exception cref="PayloadException">The content is not a safetensors document, or exceeds a limit.</exception>
    public TensorFile(Stream stream)
    {
        _stream = stream;
        Header = HeaderOf(stream);
        _start = stream.Position;
        if (stream.Length - _start != Header.DataBytes)
        {
            throw new PayloadException($"its header names {Header.DataBytes} bytes of values, but it has {stream.Length - _start}");
        }
    }

    public TensorHeader Header { get; }

    /// <summary>Copies stored bytes, from a place that is counted from the end of the header.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be read any more.</exception>
    public void ReadBytes(long offset, Span<byte> bytes)
    {
        try
        {
            lock (_gate)
            {
                _stream.Position = _start + offset;
                _stream.ReadExactly(bytes);
            }
        }
        catch (IOException error)
        {
            throw new ModelMismatchException($"the model file cannot be read any more: {error.Message.TrimEnd('.')}; restore it", error);
        }
    }

    /// <summary>Reads all values of a tensor, as another type of number if necessary.</summary>
    /// <inheritdoc cref="ReadBytes" path="/exception"/>
    public void Read<T>(TensorEntry entry, Span<T> values)
        where T : struct, INumberBase<T>
    {
        var piece = ArrayPool<byte>.Shared.Rent(PieceBytes);
        var size = entry.Type.Size;
        for (var at = 0; at < values.Length; at += PieceBytes / size)
        {
            var part = values.Slice(at, Math.Min(PieceBytes / size, values.Length - at));
            var stored = piece.AsSpan(0, part.Length * size);
            ReadBytes(entry.Offset + ((long)at * size), stored);
            entry.Type.Decode(stored, part);
        }

        ArrayPool<byte>.Shared.Return(piece);
    }

    /// <summary>Copies the stored bytes of a tensor.</summary>
    public void CopyTo(TensorEntry entry, Stream target)
    {
        var piece = ArrayPool<byte>.Shared.Rent(PieceBytes);
        for (var at = 0L; at < entry.Bytes; at += PieceBytes)
        {
            var part = piece.AsSpan(0, (int)Math.Min(PieceBytes, entry.Bytes - at));
            ReadBytes(entry.Offset + at, part);
            target.Write(part);
        }

        ArrayPool<byte>.Shared.Return(piece);
    }

    public void Dispose() => _stream.Dispose();

    private static TensorHeader HeaderOf(Stream stream)
    {
        Span<byte> prefix = stackalloc byte[TensorHeader.PrefixBytes];
        if (
            stream.ReadAtLeast(prefix, prefix.Length, throwOnEndOfStream: false) < prefix.Length
            || HeaderReader.LengthOf(prefix) > stream.Length - prefix.Length
        )
        {
            throw new PayloadException("it ends within its header");
        }

        var json = new byte[HeaderReader.LengthOf(prefix)];
        stream.ReadExactly(json);
        return HeaderReader.Read(json);
    }
}
