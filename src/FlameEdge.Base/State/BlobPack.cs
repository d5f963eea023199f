using System.Buffers;
using FlameEdge.Diagnostics;

namespace FlameEdge.State;

/// <summary>Stores short-lived blobs in one file, and reuses the space of deleted ones. Thread-safe.</summary>
/// <remarks>
/// A file of its own costs a blob two flushes, a new directory entry and a deletion. Here all new blobs share one flush.
/// A deletion is not written, so a deleted blob may be listed again after a restart, until its owner deletes it again.
/// </remarks>
internal sealed class BlobPack
{
    /// <summary>The name of the file in a worker's folder.</summary>
    public const string FileName = "updates";

    /// <summary>Above this size, the cost of a separate file is small beside that of the bytes.</summary>
    public const int MaxBlobBytes = 1 << 20;

    // The file does not shrink while it is in use.
    private const int MaxFileBytes = 64 << 20;

    // No two blobs share a block, so a power cut during a write cannot damage another blob.
    private const int BlockBytes = 4096;

    private readonly Lock _gate = new();
    private readonly string _path;

    // Ordered by offset.
    private readonly List<PackedName> _blobs = [];
    private bool _hasUnflushed;
    private bool _isFolderFlushed;

    /// <summary>Finds the blobs of an existing file.</summary>
    public BlobPack(string path)
    {
        _path = path;
        if (!File.Exists(path))
        {
            return;
        }

        // Every block is checked, because the rest of a deleted blob may have been overwritten by a newer one.
        using var file = File.OpenHandle(path);
        Span<byte> head = stackalloc byte[PackedName.Bytes];
        for (var offset = 0; offset < MaxFileBytes && RandomAccess.Read(file, head, offset) == head.Length; offset += BlockBytes)
        {
            if (PackedName.Read(head) is { } name && name.Offset == offset)
            {
                _blobs.Add(name);
            }
        }
    }

    public List<string> Names()
    {
        lock (_gate)
        {
            return _blobs.ConvertAll(static name => name.ToString());
        }
    }

    /// <summary>Writes a blob, which is durable after <see cref="Flush"/>. Returns null if it does not fit.</summary>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public PackedName? TryAdd(ReadOnlySequence<byte> content)
    {
        lock (_gate)
        {
            if (content.Length > MaxBlobBytes || FirstGap((int)content.Length) is not var (index, offset))
            {
                return null;
            }

            var name = new PackedName(offset, (int)content.Length, ChecksumName.ChecksumOf(content));
            Change(() =>
            {
                using var file = File.OpenHandle(_path, FileMode.OpenOrCreate, FileAccess.Write);
                RandomAccess.Write(file, (ReadOnlyMemory<byte>[])[name.ToBytes(), .. content], offset);
            });
            _blobs.Insert(index, name);
            _hasUnflushed = true;
            return name;
        }
    }

    /// <summary>Waits until all added blobs are on the disk.</summary>
    /// <exception cref="StateException">The disk has failed. These blobs may be lost, even if a second flush succeeds.</exception>
    public void Flush()
    {
        lock (_gate)
        {
            if (!_hasUnflushed)
            {
                return;
            }

            CrashPoint.Reach("pack-before-flush");
            Change(() =>
            {
                using var file = File.OpenHandle(_path, FileMode.Open, FileAccess.Write);
                DurableFile.FlushData(file);
                if (!_isFolderFlushed)
                {
                    DurableFile.FlushFolderOf(_path);
                }
            });
            _isFolderFlushed = true;
            _hasUnflushed = false;
        }
    }

    /// <summary>Returns null if the blob is deleted or damaged.</summary>
    public byte[]? Read(PackedName name)
    {
        lock (_gate)
        {
            if (!_blobs.Contains(name) || !File.Exists(_path))
            {
                return null;
            }

            using var file = File.OpenHandle(_path);
            var content = new byte[name.Length];
            RandomAccess.Read(file, content, name.Offset + PackedName.Bytes);
            return ChecksumName.ChecksumOf(new(content)) == name.Checksum ? content : null;
        }
    }

    public void Delete(PackedName name)
    {
        lock (_gate)
        {
            _blobs.Remove(name);
        }
    }

    /// <summary>Deletes the file if it has no blob.</summary>
    public void Trim()
    {
        lock (_gate)
        {
            if (_blobs.Count == 0)
            {
                DurableFile.TryDelete(_path);
                _isFolderFlushed = false;
                _hasUnflushed = false;
            }
        }
    }

    private static int SpaceFor(int length) => (PackedName.Bytes + length + BlockBytes - 1) / BlockBytes * BlockBytes;

    private (int Index, int Offset)? FirstGap(int length)
    {
        var index = 0;
        var offset = 0;
        for (; index < _blobs.Count && offset + SpaceFor(length) > _blobs[index].Offset; index++)
        {
            offset = Math.Max(offset, _blobs[index].Offset + SpaceFor(_blobs[index].Length));
        }

        return offset + SpaceFor(length) <= MaxFileBytes ? (index, offset) : null;
    }

    private void Change(Action write) => DurableFile.Change(_path, write);
}
