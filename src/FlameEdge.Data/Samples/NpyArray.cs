using System.IO.Compression;
using System.IO.Hashing;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Samples;

/// <summary>An array of an npz file. Its values keep their type, in little-endian and row-major order.</summary>
internal sealed class NpyArray
{
    /// <summary>The most unpacked bytes of an array. An hour of stereo at 48 kHz has 1.4 GB as float32.</summary>
    public const long MaxBytes = 2_000_000_000;

    // Deflate shrinks nothing more.
    private const long MaxRatio = 1032;
    private const int BlockBytes = 1 << 20;
    private readonly byte[] _bytes;

    private NpyArray(string name, NpyHeader header, byte[] bytes)
    {
        Name = name;
        Header = header;
        _bytes = bytes;
    }

    public string Name { get; }

    public NpyHeader Header { get; }

    /// <summary>True for an array of texts.</summary>
    public bool IsText => Header.Kind is 'U' or 'S';

    /// <summary>The number of values.</summary>
    public int Count => _bytes.Length / Header.ItemBytes;

    /// <summary>Reads an array, after its header has shown that it fits.</summary>
    /// <param name="fileBytes">The length of the npz file.</param>
    /// <exception cref="InvalidDataException">The array is damaged, or of a type that is not read.</exception>
    /// <exception cref="DatasetException">The array is beyond a limit.</exception>
    public static NpyArray Read(string path, string name, ZipArchiveEntry entry, long fileBytes)
    {
        using var stream = entry.Open();
        var header = NpyHeader.Read(stream);
        if (header.Bytes > MaxBytes)
        {
            throw SourceFile.Fault(
                path,
                $"array '{name:shown}' has {header.Bytes / 1e9:0.#} GB, and at most {MaxBytes / 1_000_000_000} GB are read; split it"
            );
        }

        if ((long)header.Bytes + header.Length != entry.Length || entry.Length > MaxRatio * fileBytes)
        {
            throw new InvalidDataException("its size is not the one in its header");
        }

        var budget = ReadingBudget.Current;
        budget.Hold(path, $"array {name}", (header.IsFortranOrder ? 2 : 1) * (long)header.Bytes);
        budget.CollectBefore((long)header.Bytes);
        var bytes = ReadChecked(entry, header);
        budget.Release(path, $"array {name}");
        var swapped = header.Kind switch
        {
            'U' => sizeof(int),
            'S' => 1,
            _ => header.ItemBytes,
        };
        for (var at = 0; header.IsBigEndian && at < bytes.Length; at += swapped)
        {
            bytes.AsSpan(at, swapped).Reverse();
        }

        return new(name, header, header.IsFortranOrder ? RowMajor(bytes, header) : bytes);
    }

    /// <summary>Writes consecutive numbers, multiplied by <paramref name="scale"/>.</summary>
    public void Read(int first, double scale, Span<double> values)
    {
        var bytes = _bytes.AsSpan(first * Header.ItemBytes, values.Length * Header.ItemBytes);
        _ = (Header.Kind, Header.ItemBytes) switch
        {
            ('b' or 'u', 1) => Convert<byte>(bytes, scale, values),
            ('u', 2) => Convert<ushort>(bytes, scale, values),
            ('u', 4) => Convert<uint>(bytes, scale, values),
            ('u', _) => Convert<ulong>(bytes, scale, values),
            ('i', 1) => Convert<sbyte>(bytes, scale, values),
            ('i', 2) => Convert<short>(bytes, scale, values),
            ('i', 4) => Convert<int>(bytes, scale, values),
            ('i', _) => Convert<long>(bytes, scale, values),
            (_, 2) => Convert<Half>(bytes, scale, values),
            (_, 4) => Convert<float>(bytes, scale, values),
            _ => Convert<double>(bytes, scale, values),
        };
    }

    /// <summary>A value of an array of texts.</summary>
    public string TextAt(int index) =>
        (Header.Kind == 'U' ? Encoding.UTF32 : Encoding.UTF8)
            .GetString(_bytes, index * Header.ItemBytes, Header.ItemBytes)
            .TrimEnd('\0')
            .Trim();

    private static int Convert<T>(ReadOnlySpan<byte> bytes, double scale, Span<double> values)
        where T : struct, INumber<T>
    {
        var numbers = MemoryMarshal.Cast<byte, T>(bytes);
        for (var at = 0; at < numbers.Length; at++)
        {
            values[at] = double.CreateTruncating(numbers[at]) * scale;
        }

        return numbers.Length;
    }

    // ZipArchive does not compare the checksum.
    private static byte[] ReadChecked(ZipArchiveEntry entry, NpyHeader header)
    {
        using var stream = entry.Open();
        var checksum = new Crc32();
        var head = new byte[header.Length];
        stream.ReadExactly(head);
        checksum.Append(head);
        var bytes = new byte[(int)header.Bytes];
        for (var left = bytes.AsSpan(); !left.IsEmpty; left = left[Math.Min(left.Length, BlockBytes)..])
        {
            ReadingBudget.Current.ThrowIfStopped();
            var block = left[..Math.Min(left.Length, BlockBytes)];
            stream.ReadExactly(block);
            checksum.Append(block);
        }

        return checksum.GetCurrentHashAsUInt32() == entry.Crc32 ? bytes : throw new InvalidDataException("its checksum is wrong");
    }

    // In Fortran's order the first axis changes fastest.
    private static byte[] RowMajor(byte[] bytes, NpyHeader header)
    {
        var ordered = new byte[bytes.Length];
        var size = header.ItemBytes;
        for (var from = 0; from < bytes.Length / size; from++)
        {
            var to = 0;
            var rest = from;
            for (var axis = 0; axis < header.Shape.Count; axis++)
            {
                to = (to * header.Shape[axis]) + (rest % header.Shape[axis]);
                rest /= header.Shape[axis];
            }

            bytes.AsSpan(from * size, size).CopyTo(ordered.AsSpan(to * size));
        }

        return ordered;
    }
}
