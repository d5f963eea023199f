using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary>Reads and writes the settings of <c>watch</c>. It writes only what differs. Thread-safe.</summary>
/// <param name="warn">Lets a file wait in memory while the disk is full or read-only, and receives a line about it. Null to fail.</param>
internal sealed class SmallFiles(Action<string>? warn = null)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(10);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, (byte[] Content, byte[]? Replaced)> _waiting = new(StringComparer.Ordinal);

    public bool Exists(string path)
    {
        lock (_gate)
        {
            return _waiting.ContainsKey(path) || File.Exists(path);
        }
    }

    /// <summary>The content of a file; null if there is none. A file that the disk cannot read is empty.</summary>
    public byte[]? Read(string path)
    {
        lock (_gate)
        {
            return _waiting.TryGetValue(path, out var file) ? file.Content : DurableFile.ReadIfThere(path);
        }
    }

    /// <summary>Replaces a file durably.</summary>
    /// <exception cref="StateException">The file cannot be written, and may not wait.</exception>
    public void Write(string path, byte[] content)
    {
        lock (_gate)
        {
            var stored = DurableFile.ReadIfThere(path);
            try
            {
                if (!IsSame(stored, content))
                {
                    Store(path, content);
                }

                _waiting.Remove(path);
            }
            catch (StateException error) when (warn is not null && DiskState.FaultOf(error) is { } fault)
            {
                if (!_waiting.ContainsKey(path))
                {
                    warn($"{path} cannot be written, because {fault}; watch goes on, and writes it when the disk works again");
                }

                _waiting[path] = (content, stored);
            }
        }
    }

    /// <summary>Writes the files that wait, until cancelled.</summary>
    public async Task RunAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(s_pause, time, cancellationToken);
            WriteWaiting();
        }
    }

    /// <summary>Makes one attempt for each file that waits. What a person has written meanwhile stays.</summary>
    public void WriteWaiting()
    {
        lock (_gate)
        {
            foreach (var (path, (content, replaced)) in _waiting.ToList())
            {
                try
                {
                    if (IsSame(DurableFile.ReadIfThere(path), replaced))
                    {
                        Store(path, content);
                    }

                    _waiting.Remove(path);
                }
                catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
                {
                    // The file goes on waiting.
                }
            }
        }
    }

    private static bool IsSame(byte[]? one, byte[]? other) => one is null == other is null && one.AsSpan().SequenceEqual(other);

    private static void Store(string path, byte[] content)
    {
        // The full path of a file has a folder.
        DurableFile.Change(path, () => DurableFile.CreateFolder(Path.GetDirectoryName(Path.GetFullPath(path))!));
        DurableFile.Write(path, new(content));
    }
}
