using System.Buffers;
using System.Runtime.CompilerServices;
using Parquet;
using Parquet.Meta;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Calls Parquet.Net's reader of page headers and its decompression, which are not public.</summary>
internal static class ParquetInternals
{
    private const string ThriftReader = "Parquet.Meta.Proto.ThriftCompactProtocolReader, Parquet";
    private const string Compressor = "Parquet.File.DefaultCompressor, Parquet";

    /// <summary>Reads the header at the file's position.</summary>
    public static PageHeader ReadHeader(Stream file) => Read(null, NewThriftReader(file));

    /// <summary>Unpacks the data of a page.</summary>
    /// <param name="length">Their length, as the page's header states it.</param>
    public static byte[] Unpack(CompressionCodec codec, ArraySegment<byte> packed, int length)
    {
        using var source = new MemoryStream([.. packed]);
        using var data = Decompress(NewCompressor(), (CompressionMethod)(int)codec, source, length).AsTask().GetAwaiter().GetResult();
        return data.Memory.ToArray();
    }

    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(ThriftReader)]
    private static extern object NewThriftReader(Stream input);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern PageHeader Read(PageHeader? type, [UnsafeAccessorType(ThriftReader)] object reader);

    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(Compressor)]
    private static extern object NewCompressor();

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern ValueTask<IMemoryOwner<byte>> Decompress(
        [UnsafeAccessorType(Compressor)] object compressor,
        CompressionMethod method,
        Stream source,
        int length
    );
}
