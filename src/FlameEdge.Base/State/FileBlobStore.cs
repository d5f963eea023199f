using System.Buffers;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.State;

/// <summary>Blobs as files of one folder, each named by its SHA-256.</summary>
/// <remarks>The folder of a worker also has its updates, whose names contain a faster checksum. Small ones share a file.</remarks>
internal sealed class FileBlobStore : IBlobStore, IChecksumBlobStore
{
    // Below this size, a copy is cheaper than a memory mapping.
    private const int MappedAboveBytes = 1024 * 1024;

    // Pieces stay below 85,000 bytes, because larger arrays are collected rarely. The size is a multiple of every element size.
    private const int PieceBytes = 64 * 1024;

    private readonly string _folder;
    private readonly BlobPack _pack;
    private volatile bool _hasFolder;

    /// <summary>Opens or creates the folder, and deletes the temporary files of interrupted writes.</summary>
    /// <remarks>On a full or read-only disk, the first write that succeeds creates the folder.</remarks>
    /// <exception cref="StateException">The folder cannot be created for another reason.</exception>
    public FileBlobStore(string folder)
    {
        _folder = folder;
        try
        {
            _pack = new(Path.Combine(folder, BlobPack.FileName));
            _hasFolder = TryCreateFolder();
            foreach (var leftover in _hasFolder ? Directory.EnumerateFiles(folder, "*.tmp") : [])
            {
                DurableFile.TryDelete(leftover);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the folder {folder} cannot be used: {error.Message.TrimEnd('.')}. Choose another folder.", error);
        }
    }

    /// <summary>Reports the progress of reads; null for none.</summary>
    internal DiskPulse? Pulse { get; init; }

    public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken)
    {
        RequireFolder();
        return new(Put(HashOf(content), content));
    }

    ValueTask<string> IChecksumBlobStore.PutWithChecksumAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken)
    {
        RequireFolder();
        return new(
            _pack.TryAdd(content)?.ToString()
                ?? Put(ChecksumName.New(MappedBody.Of(content)?.Checksum ?? ChecksumName.ChecksumOf(content)), content)
        );
    }

    void IChecksumBlobStore.Flush() => _pack.Flush();

    public async ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken)
    {
        if (PackedName.Parse(hash) is { } packed)
        {
            return _pack.Read(packed);
        }

        try
        {
            using var step = Pulse?.Begin();
            var bytes = await File.ReadAllBytesAsync(PathOf(hash), cancellationToken);
            if (IsWhole(hash, new(bytes)))
            {
                return bytes;
            }

            // The disk has damaged the file. It counts as absent, and would block a new copy.
            DurableFile.TryDelete(PathOf(hash));
            return null;
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException || DiskState.IsDefect(error))
        {
            return null;
        }
    }

    public async ValueTask<BlobContent?> OpenAsync(string hash, CancellationToken cancellationToken)
    {
        if (PackedName.Parse(hash) is { } packed)
        {
            return _pack.Read(packed) is { } bytes ? new(new(bytes)) : null;
        }

        var path = PathOf(hash);
        if (Opened(path) is not { } file)
        {
            return null;
        }

        var length = RandomAccess.GetLength(file);
        var content = length > MappedAboveBytes ? Map(file, length) : await CopyAsync(file, cancellationToken);
        if (IsWhole(hash, content.Bytes))
        {
            return content;
        }

        content.Dispose();
        DurableFile.TryDelete(path);
        return null;
    }

    public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken)
    {
        Delete(hash);
        return ValueTask.CompletedTask;
    }

    public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => new(Names());

    /// <summary>The names of all blobs.</summary>
    internal IReadOnlyList<string> Names() =>
        _hasFolder ? [.. Directory.EnumerateFiles(_folder).Select(path => Path.GetFileName(path)).Where(IsHash), .. _pack.Names()] : [];

    /// <summary>Deletes a blob, if it is there.</summary>
    internal void Delete(string name)
    {
        if (PackedName.Parse(name) is { } packed)
        {
            _pack.Delete(packed);
        }
        else
        {
            DurableFile.TryDelete(PathOf(name));
        }
    }

    /// <summary>Frees the space that was kept for further updates.</summary>
    internal void Trim() => _pack.Trim();

    private bool TryCreateFolder()
    {
        try
        {
            DurableFile.CreateFolder(_folder);
            return true;
        }
        catch (IOException error) when (DiskState.FaultOf(error) is not null)
        {
            return false;
        }
    }

    private void RequireFolder()
    {
        if (!_hasFolder)
        {
            DurableFile.Change(_folder, () => DurableFile.CreateFolder(_folder));
            _hasFolder = true;
        }
    }

    private string Put(string name, ReadOnlySequence<byte> content)
    {
        // Content that has arrived in a file is renamed, not copied.
        var path = PathOf(name);
        if (!File.Exists(path) && !(MappedBody.Of(content) is { Path: { } from } body && DurableFile.TryRename(body.File, from, path)))
        {
            DurableFile.Write(path, content);
        }

        return name;
    }

    private static bool IsWhole(string name, ReadOnlySequence<byte> content) => ChecksumName.Fits(name, content) || HashOf(content) == name;

    // Most requested blobs either exist or never did. A few are deleted between the check and the open.
    private static SafeFileHandle? Opened(string path)
    {
        try
        {
            return File.Exists(path) ? File.OpenHandle(path, options: FileOptions.SequentialScan) : null;
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    private static BlobContent Map(SafeFileHandle file, long length)
    {
        var body = new MappedBody(file, length);
        return new BlobContent(body.ToSequence(), body, file);
    }

    private static async Task<BlobContent> CopyAsync(SafeFileHandle file, CancellationToken cancellationToken)
    {
        await using var stream = new FileStream(file, FileAccess.Read, bufferSize: 0);
        var pieces = new List<ReadOnlyMemory<byte>>();
        for (var rest = stream.Length; rest > 0; rest -= PieceBytes)
        {
            var piece = new byte[Math.Min(PieceBytes, rest)];
            pieces.Add(piece.AsMemory(0, await stream.ReadAtLeastAsync(piece, piece.Length, throwOnEndOfStream: false, cancellationToken)));
        }

        return new BlobContent(BufferSegment.Join(pieces));
    }

    /// <summary>The name of content: SHA-256 in lower-case hex.</summary>
    internal static string HashOf(ReadOnlySequence<byte> content)
    {
        using var hasher = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var segment in content)
        {
            hasher.AppendData(segment.Span);
        }

        return Convert.ToHexStringLower(hasher.GetHashAndReset());
    }

    private static bool IsHash(string? name) => name is { Length: 64 } && name.All(char.IsAsciiHexDigitLower);

    private string PathOf(string hash) =>
        IsHash(hash)
            ? Path.Combine(_folder, hash)
            : throw new ArgumentException($"'{hash}' is not a SHA-256 in lower-case hex", nameof(hash));
}
