using System.Runtime.InteropServices;
using FlameEdge.Files;

namespace FlameEdge.State;

/// <summary>The state of the disk that holds a folder. Reading it writes nothing, so it does not wear a card.</summary>
/// <param name="Fault">Why nothing can be stored, such as <c>the disk is full</c>; null if no reason is known.</param>
/// <param name="FreeBytes">The space that this user may fill.</param>
/// <param name="TotalBytes">The size of the disk; 0 if it is not known.</param>
internal readonly partial record struct DiskState(string? Fault, long FreeBytes, long TotalBytes)
{
    public const string Full = "the disk is full";
    public const string ReadOnly = "the disk is read-only";

    private const int LongestCause = 200;

    // A commit needs some pages in the log, and as many in the database.
    private const long LeastBytes = 64 << 10;

    // The numbers of errno on Linux. macOS has the same, but for the last two.
    private const int InputOutput = 5;
    private const int NoSpace = 28;
    private const int ReadOnlySystem = 30;
    private const int NeedsCleaning = 117;
    private const int OverQuota = 122;
    private const int WindowsDiskFull = unchecked((int)0x80070070);

    /// <summary>The free space below which the disk is nearly full: a twentieth of it, and at most 500 MB.</summary>
    public long ReserveBytes => Math.Min(TotalBytes / 20, 500_000_000);

    /// <summary>Reads the state. The folder need not exist yet.</summary>
    public static DiskState Of(string folder)
    {
        try
        {
            var place = Path.GetFullPath(folder);
            while (!Directory.Exists(place) && Path.GetDirectoryName(place) is { } parent)
            {
                place = parent;
            }

            var drive = new DriveInfo(place);
            var state = new DiskState(null, drive.AvailableFreeSpace, drive.TotalSize);
            return IsReadOnly(place) ? state with { Fault = ReadOnly }
                : state is { TotalBytes: > 0, FreeBytes: < LeastBytes } ? state with { Fault = Full }
                : state;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return new(FaultOf(error), 0, 0);
        }
    }

    /// <summary>This state with the cause of a failed write, unless it has a fault already.</summary>
    /// <param name="failure">Null if no write has failed.</param>
    public DiskState After(Exception? failure)
    {
        if (Fault is not null || failure is null)
        {
            return this;
        }

        var cause = failure.GetBaseException().Message.TrimEnd('.');
        return this with { Fault = FaultOf(failure) ?? $"a write has failed ({cause[..Math.Min(cause.Length, LongestCause)]})" };
    }

    /// <summary>The fault of a disk that has caused an error. Null if the cause is another, such as missing rights.</summary>
    public static string? FaultOf(Exception error) =>
        error.GetBaseException() switch
        {
            IOException { HResult: NoSpace or OverQuota or WindowsDiskFull } => Full,
            IOException { HResult: ReadOnlySystem } => ReadOnly,
            IOException { HResult: InputOutput or NeedsCleaning } => "the disk has errors",
            _ => null,
        };

    /// <summary>True if a disk has failed to read or write a place, as a worn card does.</summary>
    public static bool IsDefect(Exception error) => FaultOf(error) is not (null or Full or ReadOnly);

    /// <summary>What a person can do about a fault.</summary>
    public static string RemedyOf(string fault) =>
        fault == Full ? "Free space there" : "Look for its errors with dmesg, and replace a worn card";

    /// <summary>What a person can do about a failed write.</summary>
    /// <param name="usual">The advice for a full disk, and for causes other than the disk.</param>
    public static string AdviceOf(Exception error, string usual) =>
        error is FileInUseException ? "Close it there, and check that it is not read-only"
        : FaultOf(error) is { } fault and not Full ? $"T{fault[1..]}. {RemedyOf(fault)}, or choose another folder"
        : usual;

    private static bool IsReadOnly(string folder)
    {
        const int mayWrite = 2;
        return !OperatingSystem.IsWindows() && Access(folder, mayWrite) != 0 && Marshal.GetLastPInvokeError() == ReadOnlySystem;
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Access(string path, int mode);
}
