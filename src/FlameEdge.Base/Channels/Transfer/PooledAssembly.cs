using System.Buffers;
using FlameEdge.Files;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// Assembles a body in pooled memory. Each 1 MiB page is rented only when its bytes arrive, so a false offer of a gigabyte costs nothing.
/// </summary>
internal sealed class PooledAssembly(long bodyBytes) : AssemblyBuffer
{
    private const int PageBytes = PagePool.PageBytes;

    private readonly byte[]?[] _pages = new byte[checked((int)((bodyBytes + PageBytes - 1) / PageBytes))][];

    public override void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var page = (int)(offset / PageBytes);
            var within = (int)(offset % PageBytes);
            var length = Math.Min(bytes.Length, PageBytes - within);
            bytes[..length].CopyTo((_pages[page] ??= RentFor(page)).AsSpan(within));
            bytes = bytes[length..];
            offset += length;
        }
    }

    public override void Read(long offset, Span<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var page = (int)(offset / PageBytes);
            var within = (int)(offset % PageBytes);
            var length = Math.Min(bytes.Length, PageBytes - within);
            _pages[page].AsSpan(within, length).CopyTo(bytes);
            bytes = bytes[length..];
            offset += length;
        }
    }

    public override ReadOnlySequence<byte> ToSequence() =>
        BufferSegment.Join([.. _pages.Select((page, index) => (ReadOnlyMemory<byte>)page.AsMemory(0, LengthOf(index)))]);

    public override void Dispose()
    {
        for (var index = 0; index < _pages.Length; index++)
        {
            if (_pages[index] is { } page)
            {
                _pages[index] = null;
                Return(page);
            }
        }
    }

    // The last page is usually short, and most bodies are shorter than one page.
    private byte[] RentFor(int page) => LengthOf(page) == PageBytes ? PagePool.Rent() : ArrayPool<byte>.Shared.Rent(LengthOf(page));

    private static void Return(byte[] page)
    {
        if (page.Length == PageBytes)
        {
            PagePool.Return(page);
        }
        else
        {
            ArrayPool<byte>.Shared.Return(page);
        }
    }

    private int LengthOf(int page) => (int)Math.Min(PageBytes, bodyBytes - (long)page * PageBytes);
}
