using System.Buffers;
using System.IO.MemoryMappedFiles;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Files;

/// <summary>
/// Maps a file into memory in parts. The pages of the previously read part are released, so a body of a gigabyte needs only a few
/// megabytes.
/// </summary>
/// <remarks>
/// Pinned memory stays mapped until it is unpinned, also after <see cref="Dispose"/>. A span has no end that could be noticed, so its
/// reader must finish first.
/// </remarks>
internal sealed partial class MappedBody : IDisposable
{
    // A multiple of every machine's page size, and of every element size.
    private const int PartBytes = 4 * 1024 * 1024;
    private const int DoNotNeed = 4; // MADV_DONTNEED of Linux; the pages of a file come back when they are touched again.

    private readonly MemoryMappedFile _map;
    private readonly MemoryMappedViewAccessor _view;
    private readonly List<Part> _parts = [];
    private readonly SafeFileHandle _file;
    private readonly long _length;
    private Part? _latest;

    /// <param name="file">The file. The caller still owns it.</param>
    /// <param name="length">The file's length in bytes; at least 1.</param>
    public MappedBody(SafeFileHandle file, long length)
    {
        _file = file;
        _length = length;
        _map = MemoryMappedFile.CreateFromFile(file, null, length, MemoryMappedFileAccess.Read, HandleInheritability.None, leaveOpen: true);
        _view = _map.CreateViewAccessor(0, length, MemoryMappedFileAccess.Read);
        for (var offset = 0L; offset < length; offset += PartBytes)
        {
            _parts.Add(new Part(this, _view, offset, (int)Math.Min(PartBytes, length - offset)));
        }
    }

    /// <summary>XXH128 of the whole file; null unless it was computed while the file was written.</summary>
    public UInt128? Checksum { get; init; }

    /// <summary>The file. The code that opened it still owns it.</summary>
    public SafeFileHandle File => _file;

    /// <summary>The file's path, if its writer has finished and the file may be renamed; otherwise null.</summary>
    public string? Path { get; init; }

    /// <summary>The mapped body whose whole content is <paramref name="bytes"/>; null if there is none.</summary>
    public static MappedBody? Of(ReadOnlySequence<byte> bytes) =>
        MemoryMarshal.TryGetMemoryManager<byte, Part>(bytes.First, out var part)
        && part is { IsFirst: true }
        && part.Body._length == bytes.Length
            ? part.Body
            : null;

    /// <summary>The whole file; valid until this is disposed.</summary>
    public ReadOnlySequence<byte> ToSequence() => BufferSegment.Join([.. _parts.Select(part => (ReadOnlyMemory<byte>)part.Memory)]);

    public void Dispose()
    {
        foreach (IDisposable part in _parts)
        {
            part.Dispose();
        }

        _view.Dispose();
        _map.Dispose();
    }

    /// <summary>
    /// Releases the previous part's pages when another part is read. A reader that still needs them loads them from the file again.
    /// </summary>
    private void Turn(Part part)
    {
        if (Interlocked.Exchange(ref _latest, part) is { } former && former != part && OperatingSystem.IsLinux())
        {
            former.Rest();
        }
    }

    [LibraryImport("libc", EntryPoint = "madvise")]
    private static partial int Advise(nint start, nuint length, int advice);

    private sealed unsafe class Part : MemoryManager<byte>
    {
        private readonly int _length;
        private readonly byte* _start;
        private readonly CallGuard _calls;

        public Part(MappedBody body, MemoryMappedViewAccessor view, long offset, int length)
        {
            Body = body;
            IsFirst = offset == 0;
            _length = length;
            var handle = view.SafeMemoryMappedViewHandle;
            handle.AcquirePointer(ref _start);
            _start += view.PointerOffset + offset;
            _calls = new(body, handle.ReleasePointer);
        }

        public MappedBody Body { get; }

        public bool IsFirst { get; }

        public override Span<byte> GetSpan()
        {
            _calls.ThrowIfClosed();
            Body.Turn(this);
            return new Span<byte>(_start, _length);
        }

        /// <summary>Releases the part's pages. This is only a hint, so a failure costs only memory.</summary>
        public void Rest()
        {
            // After the mapping has ended, the addresses may belong to other memory, which the hint would erase.
            if (_calls.TryEnter())
            {
                _ = Advise((nint)_start, (nuint)_length, DoNotNeed);
                _calls.Leave();
            }
        }

        public override MemoryHandle Pin(int elementIndex = 0)
        {
            ObjectDisposedException.ThrowIf(!_calls.TryEnter(), Body);
            return new(_start + elementIndex, pinnable: this);
        }

        public override void Unpin() => _calls.Leave();

        protected override void Dispose(bool disposing) => _calls.Close();
    }
}
