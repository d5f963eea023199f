using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Codecs;

/// <summary>
/// Encodes and decodes parameters for transfer. It can select the largest values before it applies a value format. Thread-safe.
/// </summary>
/// <remarks>
/// A payload starts with a <see cref="PayloadHeader"/>. If values share a scale, the block length (u32) follows. For top-k, the number of
/// values and of index bytes (u32 each) and the indices follow. The values come last. A payload whose length does not fit these fields is
/// rejected before anything is allocated.
/// </remarks>
/// <param name="format">How a value is written.</param>
/// <param name="topShare">
/// The share of values to send, in (0, 1]; null for all. Those of the largest magnitude are sent, at least one.
/// </param>
/// <param name="isDelta">True if the values are added to a model that both sides hold.</param>
public sealed class UpdateCodec(ValueFormat format, double? topShare = null, bool isDelta = false)
{
    private const int Word = 4;

    // The number of values written or hashed at once. It bounds the extra memory for a model of any size.
    private const int LargestPiece = 1 << 20;

    // The share as people write it: the double 0.4 is a little more than 0.4, and would keep 5 of 10 values.
    private readonly decimal? _share = topShare is { } written
        ? decimal.Parse(written.ToString("G15", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture)
        : null;

    /// <summary>The lossless float32 codec. It is used for storage, and for transfer if a job names no codec.</summary>
    public static UpdateCodec Plain { get; } = new(new Float32Values());

    /// <summary>The codec's name in job files.</summary>
    public string Name { get; } =
        string.Join(
            " + ",
            new[] { isDelta ? "delta" : null, topShare is { } share ? $"top-k {share:0.####%}" : null, format.Name }.OfType<string>()
        );

    /// <summary>True if the sender must keep what the payload omits and add it to a later update.</summary>
    public bool KeepsError => topShare is not null || format is SignValues;

    /// <summary>True if the values are added to a model that both sides hold.</summary>
    public bool IsDelta => isDelta;

    /// <summary>True if decoding returns exactly the bits that were encoded.</summary>
    public bool IsExact => topShare is null && format is Float32Values && !isDelta;

    /// <summary>True if a payload of all values is packed without its zeros whenever that makes it shorter. Both forms are read.</summary>
    internal bool SkipsZeros { get; private init; }

    /// <summary>True if a payload is its header and the float32 values as they are in memory.</summary>
    internal bool IsPlain => IsExact && !SkipsZeros;

    internal ushort Number => (ushort)(format.Id | (topShare is null ? 0 : PayloadHeader.Sparse) | (isDelta ? PayloadHeader.Delta : 0));

    private int PieceLength => Math.Max(format.Block, LargestPiece / format.Block * format.Block);

    private int Prefix => PayloadHeader.Bytes + (format.Block > 1 ? Word : 0) + (topShare is null ? 0 : 2 * Word);

    /// <summary>The number of values sent for a model of <paramref name="length"/> values: the share rounded up, at least one.</summary>
    public int KeptOf(int length) =>
        _share is { } share ? Math.Clamp((int)Math.Ceiling(share * length), Math.Min(1, length), length) : length;

    /// <summary>The size of a payload in bytes; for top-k, its maximum size.</summary>
    public long LargestBytesOf(int length) => Prefix + format.BytesOf(KeptOf(length)) + (topShare is null ? 0 : 5L * KeptOf(length));

    /// <summary>Appends a payload of <paramref name="values"/>.</summary>
    public void Encode(ParameterLayout layout, ReadOnlySpan<float> values, IBufferWriter<byte> output)
    {
        layout.RequireLength(values);
        if (SkipsZeros)
        {
            EncodeWithoutZeros(layout, values, output);
            return;
        }

        if (topShare is null)
        {
            WritePrefix(layout, [], output);
            WriteValues(values, output);
            return;
        }

        var indices = LargestValues.Find(values, KeptOf(values.Length));
        WritePrefix(layout, indices, output);
        WriteValues(Gather(values, indices), output);
    }

    /// <summary>
    /// Appends a payload of <paramref name="values"/>, which must be finite. Replaces them with the encoding error, for the next update.
    /// </summary>
    public void EncodeKeepingError(ParameterLayout layout, Span<float> values, IBufferWriter<byte> output)
    {
        layout.RequireLength(values);
        int[]? indices = topShare is null ? null : LargestValues.Find(values, KeptOf(values.Length));
        ReadOnlySpan<float> sent = indices is null ? values : Gather(values, indices);
        WritePrefix(layout, indices ?? [], output);
        var buffer = new float[EncodedTiles.LengthFor(format)];
        for (var piece = 0; piece < sent.Length; piece += PieceLength)
        {
            var length = Math.Min(PieceLength, sent.Length - piece);
            var bytes = WritePiece(sent.Slice(piece, length), output);
            for (var start = 0; start < length; start += buffer.Length)
            {
                var count = Math.Min(buffer.Length, length - start);
                var carried = format.Read(bytes.Slice((int)format.BytesOf(start), (int)format.BytesOf(count)), buffer.AsSpan(0, count));
                for (var i = 0; i < count; i++)
                {
                    values[indices is null ? piece + start + i : indices[piece + start + i]] -= carried[i];
                }
            }
        }
    }

    /// <summary>
    /// Appends a payload of <paramref name="model"/> minus <paramref name="held"/>. Then adds the encoded values to
    /// <paramref name="held"/>, as the receiver will.
    /// </summary>
    /// <exception cref="PayloadException">The codec cannot encode the difference. <paramref name="held"/> is then undefined.</exception>
    public void EncodeChange(ParameterLayout layout, Span<float> held, ReadOnlySpan<float> model, IBufferWriter<byte> output)
    {
        layout.RequireLength(held);
        layout.RequireLength(model);
        if (topShare is not null)
        {
            EncodeSparseChange(layout, held, model, output);
            return;
        }

        WritePrefix(layout, [], output);
        var change = ArrayPool<float>.Shared.Rent(Math.Min(PieceLength, held.Length));
        for (var start = 0; start < held.Length; start += PieceLength)
        {
            var length = Math.Min(PieceLength, held.Length - start);
            ParameterMath.Delta(held.Slice(start, length), model.Slice(start, length), change.AsSpan(0, length));
            var written = WritePiece(change.AsSpan(0, length), output);
            TileDecoder.RequireFinite(format.AddTo(written, held.Slice(start, length), change));
        }

        ArrayPool<float>.Shared.Return(change);
    }

    /// <summary>The SHA-256 of the decoded values of a whole model's payload, in lower-case hex.</summary>
    /// <exception cref="PayloadException">As for <see cref="Decode"/>.</exception>
    public string HashOfDecoded(ReadOnlySequence<byte> input, ParameterLayout layout)
    {
        var (indices, tiles) = Open(input, layout);
        if (indices is not null || isDelta)
        {
            throw new InvalidOperationException($"a payload in {Name} does not contain a whole model");
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = ArrayPool<float>.Shared.Rent(tiles.TileLength);
        for (var start = 0; start < tiles.Length; start += tiles.TileLength)
        {
            var values = buffer.AsSpan(0, Math.Min(tiles.TileLength, tiles.Length - start));
            TileDecoder.DecodeRange(tiles, start, values, isAdded: false);
            hash.AppendData(MemoryMarshal.AsBytes(values));
        }

        ArrayPool<float>.Shared.Return(buffer);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Reads the layout of a whole model's payload. Only the signature and the length are known.</summary>
    /// <exception cref="PayloadException">The payload is not of this codec, or claims more values than it holds.</exception>
    public ParameterLayout LayoutOf(ReadOnlySequence<byte> input)
    {
        var header = PayloadHeader.Read(input);
        if (topShare is not null || isDelta)
        {
            throw new InvalidOperationException($"a payload in {Name} does not contain a whole model");
        }

        if (header.Count > (ulong)Array.MaxLength)
        {
            throw new PayloadException($"the payload claims {header.Count} values");
        }

        var layout = ParameterLayout.Opaque(header.Signature, (int)header.Count);
        Open(input, layout);
        return layout;
    }

    /// <summary>Decodes one set of values. Values that were not sent are zero, and all values are finite.</summary>
    /// <exception cref="PayloadException">
    /// The payload is of another kind, truncated or too long, or a value is not finite. <paramref name="values"/> is then undefined.
    /// </exception>
    /// <exception cref="ModelMismatchException">The payload belongs to a model of another layout.</exception>
    public void Decode(ReadOnlySequence<byte> input, ParameterLayout layout, Span<float> values)
    {
        layout.RequireLength(values);
        var (indices, tiles) = Open(input, layout);
        if (indices is not null)
        {
            values.Clear();
            Scatter(indices, TileDecoder.ReadAll(tiles), values, isAdded: false);
            return;
        }

        TileDecoder.DecodeTiles(tiles, values, isAdded: false);
        tiles.Release();
    }

    /// <summary>Adds one set of values to <paramref name="values"/>, each sum rounded once.</summary>
    /// <exception cref="PayloadException">As for <see cref="Decode"/>.</exception>
    /// <exception cref="ModelMismatchException">As for <see cref="Decode"/>.</exception>
    public void DecodeAndAdd(ReadOnlySequence<byte> input, ParameterLayout layout, Span<float> values)
    {
        layout.RequireLength(values);
        var (indices, tiles) = Open(input, layout);
        if (indices is not null)
        {
            Scatter(indices, TileDecoder.ReadAll(tiles), values, isAdded: true);
            return;
        }

        TileDecoder.DecodeTiles(tiles, values, isAdded: true);
        tiles.Release();
    }

    /// <summary>Adds weight · values to a sum, directly from the payload. It adds all values or none.</summary>
    /// <exception cref="PayloadException">As for <see cref="Decode"/>. The sum is unchanged.</exception>
    /// <exception cref="ModelMismatchException">As for <see cref="Decode"/>. The sum is unchanged.</exception>
    public SumRefusal Fold(ReadOnlySequence<byte> input, ParameterLayout layout, long weight, ExactSum sum)
    {
        var (indices, tiles) = Open(input, layout);
        if (indices is not null)
        {
            return sum.Add(weight, indices, TileDecoder.ReadAll(tiles));
        }

        var refusal = sum.Add(weight, tiles);
        if (refusal == SumRefusal.ValueOutOfRange)
        {
            // Throws for values that are not finite, which separates divergence from values that are only too large.
            TileDecoder.ReadAll(tiles);
        }

        tiles.Release();
        return refusal;
    }

    /// <summary>This codec with <see cref="SkipsZeros"/>. Top-k already sends only some values, and stays as it is.</summary>
    internal UpdateCodec WithoutZeros() => topShare is null ? new(format, topShare: null, isDelta) { SkipsZeros = true } : this;

    private void EncodeWithoutZeros(ParameterLayout layout, ReadOnlySpan<float> values, IBufferWriter<byte> output)
    {
        var size = checked((int)format.BytesOf(values.Length));
        var rented = ArrayPool<byte>.Shared.Rent(size);
        var dense = rented.AsSpan(0, size);
        format.Write(values, dense);
        var packed = ZeroWords.PackedLength(dense);
        WritePrefix(layout, [], output, isPacked: packed < size);
        if (packed < size)
        {
            ZeroWords.Pack(dense, output.GetSpan(packed)[..packed]);
            output.Advance(packed);
        }
        else
        {
            output.Write(dense);
        }

        ArrayPool<byte>.Shared.Return(rented);
    }

    private EncodedTiles Unpack(ReadOnlySequence<byte> packed, int count)
    {
        var size = checked((int)format.BytesOf(count));
        var dense = ArrayPool<byte>.Shared.Rent(size);
        ZeroWords.Unpack(packed, dense.AsSpan(0, size));
        return new(new(dense, 0, size), format, count) { Rented = dense };
    }

    private void WritePrefix(ParameterLayout layout, ReadOnlySpan<int> indices, IBufferWriter<byte> output, bool isPacked = false)
    {
        new PayloadHeader((ushort)(Number | (isPacked ? PayloadHeader.Packed : 0)), layout.Signature, (ulong)layout.Length).Write(output);
        if (format.Block > 1)
        {
            WriteWord(format.Block);
        }

        if (topShare is null)
        {
            return;
        }

        var gaps = new ArrayBufferWriter<byte>(indices.Length * 2 + Word);
        IndexList.Write(indices, gaps);
        WriteWord(indices.Length);
        WriteWord(gaps.WrittenCount);
        output.Write(gaps.WrittenSpan);

        void WriteWord(int word)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(output.GetSpan(Word), (uint)word);
            output.Advance(Word);
        }
    }

    // The largest differences can be selected only after all are computed.
    private void EncodeSparseChange(ParameterLayout layout, Span<float> held, ReadOnlySpan<float> model, IBufferWriter<byte> output)
    {
        var change = new float[held.Length];
        ParameterMath.Delta(held, model, change);
        var written = new ArrayBufferWriter<byte>();
        Encode(layout, change, written);
        DecodeAndAdd(new(written.WrittenMemory), layout, held);
        output.Write(written.WrittenSpan);
    }

    private void WriteValues(ReadOnlySpan<float> values, IBufferWriter<byte> output)
    {
        for (var start = 0; start < values.Length; start += PieceLength)
        {
            WritePiece(values.Slice(start, Math.Min(PieceLength, values.Length - start)), output);
        }
    }

    private ReadOnlySpan<byte> WritePiece(ReadOnlySpan<float> values, IBufferWriter<byte> output)
    {
        var size = checked((int)format.BytesOf(values.Length));
        var bytes = output.GetSpan(size)[..size];
        unsafe
        {
            fixed (float* source = values)
            {
                fixed (byte* target = bytes)
                {
                    var from = (nint)source;
                    var to = (nint)target;
                    Ranges.Run(
                        values.Length,
                        (_, start, count) =>
                            format.Write(
                                new((float*)from + start, count),
                                new((byte*)to + format.BytesOf(start), (int)format.BytesOf(count))
                            ),
                        Ranges.Length / format.Block * format.Block
                    );
                }
            }
        }

        output.Advance(size);
        return bytes;
    }

    // Returns true if the values are packed.
    private bool CheckHeader(PayloadHeader header, ParameterLayout layout)
    {
        var isPacked = SkipsZeros && header.Codec == (Number | PayloadHeader.Packed);
        if (header.Codec != Number && !isPacked)
        {
            throw new PayloadException(
                $"the payload is in codec 0x{header.Codec:x}, this channel's is {Name} (0x{Number:x}): start every worker from the same job"
            );
        }

        if (header.Signature != layout.Signature)
        {
            throw new ModelMismatchException(
                $"the payload belongs to model {header.Signature.Hex[..12]}, this worker has {layout.Signature.Hex[..12]}: start every worker from the same job"
            );
        }

        if (header.Count != (ulong)layout.Length)
        {
            throw new PayloadException($"the payload is for a model with {header.Count} values, but this model has {layout.Length}");
        }

        return isPacked;
    }

    private (int[]? Indices, EncodedTiles Tiles) Open(ReadOnlySequence<byte> input, ParameterLayout layout)
    {
        var isPacked = CheckHeader(PayloadHeader.Read(input), layout);
        var rest = input.Slice(PayloadHeader.Bytes);
        if (format.Block > 1 && ReadWord() is var block && block != format.Block)
        {
            throw new PayloadException($"the payload's blocks have {block} values, but this channel uses {format.Block}");
        }

        if (isPacked)
        {
            return (null, Unpack(rest, layout.Length));
        }

        int[]? indices = null;
        if (topShare is not null)
        {
            indices = ReadIndices();
        }

        var count = indices?.Length ?? layout.Length;
        return rest.Length == format.BytesOf(count)
            ? (indices, new EncodedTiles(rest, format, count))
            : throw new PayloadException(
                $"{count} values in {format.Name} have {format.BytesOf(count)} bytes, the payload has {rest.Length} for them"
            );

        int[] ReadIndices()
        {
            var kept = ReadWord();
            var size = ReadWord();
            if (kept != KeptOf(layout.Length))
            {
                throw new PayloadException(
                    $"the payload has {kept} values, but {Name} of {layout.Length} values gives {KeptOf(layout.Length)}"
                );
            }

            if (size > rest.Length || rest.Length - size != format.BytesOf((int)kept))
            {
                throw new PayloadException(
                    $"the payload has {rest.Length} bytes, but needs {size} for indices and {format.BytesOf((int)kept)} for values"
                );
            }

            var found = new int[kept];
            IndexList.Read(rest.Slice(0, size).ToArray(), found, layout.Length);
            rest = rest.Slice(size);
            return found;
        }

        long ReadWord()
        {
            if (rest.Length < Word)
            {
                throw new PayloadException($"the payload ends after {input.Length} bytes, before its values");
            }

            Span<byte> word = stackalloc byte[Word];
            rest.Slice(0, Word).CopyTo(word);
            rest = rest.Slice(Word);
            return BinaryPrimitives.ReadUInt32LittleEndian(word);
        }
    }

    private static void Scatter(int[] indices, float[] sent, Span<float> values, bool isAdded)
    {
        for (var i = 0; i < indices.Length; i++)
        {
            values[indices[i]] = isAdded ? values[indices[i]] + sent[i] : sent[i];
        }
    }

    private static float[] Gather(ReadOnlySpan<float> values, int[] indices)
    {
        var gathered = new float[indices.Length];
        for (var i = 0; i < indices.Length; i++)
        {
            gathered[i] = values[indices[i]];
        }

        return gathered;
    }
}
