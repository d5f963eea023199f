using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.State;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>Follows the files of a folder, and what their flushes have made sure. It needs Linux.</summary>
/// <remarks>
/// A file's content is sure after its flush, and its name after that of its folder. The one order that it assumes is that of a journal:
/// a file that was cut shows later writes only together with the cut.
/// </remarks>
internal sealed class RecordedFolder : IDisposable
{
    private const int SectorBytes = 512;
    private static readonly Lock s_hooking = new();
    private readonly string _root;
    private readonly Action _beforeFlush;
    private readonly Func<string, bool> _isIgnored;
    private readonly List<Node> _files = [];
    private readonly Dictionary<string, Node> _sureNames = new(StringComparer.Ordinal);
    private Dictionary<string, Node> _names = new(StringComparer.Ordinal);

    /// <param name="root">An empty folder.</param>
    /// <param name="beforeFlush">Called at each flush, before it has an effect.</param>
    /// <param name="isIgnored">True for a path whose flushes do nothing. Those of a folder end with a slash.</param>
    public RecordedFolder(string root, Action beforeFlush, Func<string, bool> isIgnored)
    {
        _root = root;
        _beforeFlush = beforeFlush;
        _isIgnored = isIgnored;
        lock (s_hooking)
        {
            DurableFile.BeforeFlush += OnFlush;
        }
    }

    /// <summary>Reads the folder again.</summary>
    public void Look()
    {
        var known = _files.ToLookup(static file => PathOf(file.Handle!), StringComparer.Ordinal); // Each file has a handle.
        _names = Directory
            .EnumerateFileSystemEntries(_root, "*", SearchOption.AllDirectories)
            .ToDictionary(path => path, path => Directory.Exists(path) ? Node.Folder : known[path].FirstOrDefault() ?? Follow(path));
        foreach (var file in _names.Values.Where(static node => node != Node.Folder))
        {
            file.Read();
        }
    }

    /// <summary>What a power cut may leave now, by relative path. The content of a folder is null.</summary>
    public SortedDictionary<string, byte[]?> Cut(Loss loss, Random random)
    {
        var left = new SortedDictionary<string, byte[]?>(StringComparer.Ordinal);
        foreach (var path in _names.Keys.Union(_sureNames.Keys).Order(StringComparer.Ordinal))
        {
            var name = Path.GetRelativePath(_root, path);
            var node = (loss == Loss.Dropped || random.Next(2) == 0 ? _sureNames : _names).GetValueOrDefault(path);
            if (node is not null && Path.GetDirectoryName(name) is var parent && (parent == string.Empty || left.ContainsKey(parent!)))
            {
                left[name] = node == Node.Folder ? null : node.After(loss, random);
            }
        }

        return left;
    }

    public void Dispose()
    {
        lock (s_hooking)
        {
            DurableFile.BeforeFlush -= OnFlush;
        }

        _files.ForEach(static file => file.Handle?.Dispose());
    }

    private static string PathOf(SafeFileHandle handle) =>
        new FileInfo($"/proc/self/fd/{handle.DangerousGetHandle()}").LinkTarget ?? string.Empty;

    // .NET would respect the lock of the file's writer.
    [DllImport("libc", EntryPoint = "open")]
    private static extern int Open(byte[] path, int flags);

    // An open file can be followed to its next name.
    private Node Follow(string path)
    {
        const int closeOnExec = 0x80000;
        var file = new Node(new(Open(Encoding.UTF8.GetBytes($"{path}\0"), closeOnExec), ownsHandle: true));
        _files.Add(file);
        return file;
    }

    private void OnFlush(SafeFileHandle handle)
    {
        var path = PathOf(handle);
        var isFolder = Directory.Exists(path);
        if (!$"{path}/".StartsWith($"{_root}/", StringComparison.Ordinal) || _isIgnored(isFolder ? $"{path}/" : path))
        {
            return;
        }

        Look();
        _beforeFlush();
        if (!isFolder)
        {
            _names[path].Flush();
            return;
        }

        foreach (var name in _sureNames.Keys.Union(_names.Keys).Where(name => Path.GetDirectoryName(name) == path).ToList())
        {
            _sureNames.Remove(name);
            if (_names.TryGetValue(name, out var node))
            {
                _sureNames[name] = node;
            }
        }
    }

    private sealed class Node(SafeFileHandle? handle)
    {
        private byte[] _sure = [];
        private byte[] _written = [];

        // The shortest length since the last flush.
        private int _cutTo;

        public static Node Folder { get; } = new(null);

        public SafeFileHandle? Handle => handle;

        public void Read()
        {
            var bytes = new byte[RandomAccess.GetLength(handle!)]; // Only files are read.
            RandomAccess.Read(handle!, bytes, 0);
            _written = bytes.AsSpan().SequenceEqual(_written) ? _written : bytes;
            _cutTo = Math.Min(_cutTo, bytes.Length);
        }

        public void Flush() => (_sure, _cutTo) = (_written, _written.Length);

        public byte[] After(Loss loss, Random random)
        {
            if (_sure == _written || loss == Loss.Dropped || (_cutTo < _sure.Length && random.Next(3) == 0))
            {
                return _sure;
            }

            var left = new byte[random.Next(4) == 0 ? random.Next(_cutTo, _written.Length + 1) : _written.Length];
            _sure.AsSpan(0, _cutTo).CopyTo(left);

            // Often only a few sectors are lost, and the others make the file look whole.
            var share = loss == Loss.Zeroed && random.Next(4) == 0 ? 1 : Math.Pow(random.NextDouble(), 2);
            for (var at = 0; at < left.Length; at += SectorBytes)
            {
                var sector = left.AsSpan(at, Math.Min(SectorBytes, left.Length - at));
                var written = _written.AsSpan(at, sector.Length);
                if (random.NextDouble() >= share)
                {
                    written.CopyTo(sector);
                }
                else if (loss == Loss.Zeroed && !written.SequenceEqual(sector))
                {
                    sector.Clear();
                }
            }

            return left;
        }
    }
}
