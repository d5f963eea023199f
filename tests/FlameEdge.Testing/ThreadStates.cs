using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Testing;

/// <summary>Reads the states of a process's threads on Linux. Their files stay open, because opening costs more than reading.</summary>
internal sealed class ThreadStates(int processId) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, SafeFileHandle> _files = new(StringComparer.Ordinal);

    /// <summary>True if at least this many threads run, are paused, or wait for a processor or the disk.</summary>
    /// <exception cref="IOException">The process has ended.</exception>
    public bool AreRunning(int count)
    {
        lock (_gate)
        {
            var threads = Directory.GetDirectories($"/proc/{processId}/task");
            if (_files.Count > threads.Length)
            {
                Dispose();
            }

            return threads.Where(IsRunning).Skip(count - 1).Any();
        }
    }

    /// <summary>Closes the files. The next look opens them again.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var file in _files.Values)
            {
                file.Dispose();
            }

            _files.Clear();
        }
    }

    // The file begins with "ID (NAME) STATE". Process.Threads would read and parse much more.
    private bool IsRunning(string thread)
    {
        try
        {
            if (!_files.TryGetValue(thread, out var file))
            {
                _files[thread] = file = File.OpenHandle($"{thread}/stat");
            }

            Span<byte> start = stackalloc byte[48];
            RandomAccess.Read(file, start, 0);
            return start[start.LastIndexOf((byte)')') + 2] is (byte)'R' or (byte)'D' or (byte)'T';
        }
        catch (IOException)
        {
            // The thread has ended. A later one may get its number.
            _files.Remove(thread, out var old);
            old?.Dispose();
            return false;
        }
    }
}
