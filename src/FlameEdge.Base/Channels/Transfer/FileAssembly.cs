using System.Buffers;
using System.Globalization;
using System.IO.Hashing;
using System.Text;
using FlameEdge.Files;
using FlameEdge.Topology;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// Assembles a body in a file, with a journal of its chunks. The transfer can resume after a kill, or when the sender returns.
/// </summary>
/// <remarks>
/// The file is mapped only for reading. With a mapped write, a full disk would raise a fault signal and not an exception.
/// </remarks>
internal sealed class FileAssembly : AssemblyBuffer
{
    // At most 16 partial bodies wait for their senders, each for at most an hour.
    private const int MaxKept = 16;
    private const string BodyEnding = ".body";
    private const string JournalEnding = ".journal";
    private static readonly TimeSpan s_keptFor = TimeSpan.FromHours(1);

    private readonly string _path;
    private readonly PacketHeader _offer;
    private readonly SafeFileHandle _file;
    private readonly AssemblyJournal _journal;
    private readonly XxHash128 _hash = new();
    private MappedBody? _mapped;
    private long _hashedBytes;
    private bool _isDisposed;

    /// <param name="folder">The folder for the body and its journal.</param>
    /// <param name="end">The receiver.</param>
    /// <param name="from">The sender.</param>
    /// <param name="offer">The header that describes the body.</param>
    /// <param name="here">Is filled with the chunks that the file already has.</param>
    public FileAssembly(string folder, ChannelEndpoint end, WorkerId from, PacketHeader offer, ChunkMap here)
    {
        _offer = offer;
        Directory.CreateDirectory(folder);
        _path = Path.Combine(folder, NameOf(end, from, offer));
        Sweep(folder, _path);
        var isKnown = File.Exists(_path + BodyEnding);
        _file = File.OpenHandle(_path + BodyEnding, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read | FileShare.Delete);
        try
        {
            _journal = AssemblyJournal.Open(_path + JournalEnding, offer, here);
            if (here.Count > 0 && (!isKnown || RandomAccess.GetLength(_file) != offer.BodyBytes))
            {
                here.Clear();
                _journal.StartOver();
            }

            RandomAccess.SetLength(_file, offer.BodyBytes);
        }
        catch
        {
            _journal?.Dispose();
            _file.Dispose();
            throw;
        }
    }

    public override void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        RandomAccess.Write(_file, bytes, offset);
        _journal.Add((int)(offset / _offer.ChunkBytes));
    }

    public override void Read(long offset, Span<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var read = RandomAccess.Read(_file, bytes, offset);
            if (read == 0)
            {
                throw new IOException("an assembly file is shorter than what was written to it");
            }

            bytes = bytes[read..];
            offset += read;
        }
    }

    // A stored update has this checksum in its name. Computing it here saves reading the file again.
    public override void Follow(ReadOnlySpan<byte> bytes)
    {
        _hash.Append(bytes);
        _hashedBytes += bytes.Length;
    }

    public override void StartOver()
    {
        _journal.StartOver();
        _hash.Reset();
        _hashedBytes = 0;
    }

    public override ReadOnlySequence<byte> ToSequence()
    {
        _mapped ??= new MappedBody(_file, _offer.BodyBytes)
        {
            Path = _path + BodyEnding,
            Checksum = _hashedBytes == _offer.BodyBytes ? _hash.GetCurrentHashAsUInt128() : null,
        };
        return _mapped.ToSequence();
    }

    public override void Suspend() => Close(isKept: true);

    public override void Dispose() => Close(isKept: false);

    private void Close(bool isKept)
    {
        if (_isDisposed)
        {
            return;
        }

        _isDisposed = true;
        _mapped?.Dispose();
        _journal.Dispose();
        _file.Dispose();
        if (!isKept)
        {
            Delete(_path);
        }
    }

    // The name depends on content, sender and receiver, but not on the run or the message id.
    private static string NameOf(ChannelEndpoint end, WorkerId from, PacketHeader offer)
    {
        var what = string.Create(
            CultureInfo.InvariantCulture,
            $"{end.Job}/{end.Channel}/{end.Group}/{end.Self}/{from}/{offer.ContentHash:x32}/{offer.BodyBytes}/{offer.ChunkBytes}"
        );
        return XxHash128.HashToUInt128(Encoding.UTF8.GetBytes(what)).ToString("x32", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// Deletes partial bodies that are too old, and the oldest ones if there are too many. An open file stays usable after it is deleted.
    /// </summary>
    public static void Sweep(string folder, string? kept = null)
    {
        if (!Directory.Exists(folder))
        {
            return;
        }

        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        var partials = new DirectoryInfo(folder)
            .GetFiles()
            .GroupBy(file => Path.ChangeExtension(file.FullName, null), file => file.LastWriteTimeUtc)
            .ToDictionary(files => files.Key, files => files.Max());
        foreach (var (index, (partial, touched)) in partials.OrderByDescending(entry => entry.Value).Index())
        {
            if (partial != kept && (index >= MaxKept || now - touched > s_keptFor))
            {
                Delete(partial);
            }
        }
    }

    private static void Delete(string partial)
    {
        try
        {
            File.Delete(partial + BodyEnding);
            File.Delete(partial + JournalEnding);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The files use disk space until the next sweep.
        }
    }
}
