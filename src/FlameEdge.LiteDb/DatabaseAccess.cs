using FlameEdge.State;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.LiteDb;

/// <summary>How the files of a database are opened.</summary>
internal sealed record DatabaseAccess
{
    /// <summary>True to change no file, as on a read-only disk.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>True to leave out the log's last commit, which a power cut may have torn.</summary>
    public bool SkipsLastCommit { get; init; }

    /// <summary>Waits until a file is on the disk.</summary>
    public Action<SafeFileHandle> Flush { get; init; } = DurableFile.FlushData;

    /// <summary>Reports the progress of reads and writes; null for none.</summary>
    public DiskPulse? Pulse { get; init; }
}
