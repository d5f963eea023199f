using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Agent.Files;

/// <summary>Reads and changes the owner of a file, which .NET cannot do on Unix.</summary>
internal static partial class FileOwner
{
    private const string Accounts = "/etc/passwd";
    private const int CurrentFolder = -100; // AT_FDCWD
    private const int NoFollow = 0x100; // AT_SYMLINK_NOFOLLOW
    private const uint User = 0x8; // STATX_UID
    private const uint TypeAndOwner = 0x19; // STATX_TYPE, STATX_UID and STATX_GID
    private const int TypeBits = 0xF000; // S_IFMT
    private const int RegularFile = 0x8000; // S_IFREG

    // struct statx has 256 bytes on every architecture. The user ID follows the mask, block size, attributes and link count.
    private const int Size = 256;
    private const int UserAt = 20;
    private const int GroupAt = 24;
    private const int ModeAt = 28;

    /// <summary>True if the file is known to belong to another user than the one that runs this process.</summary>
    public static bool IsAnother(string path)
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        var buffer = new byte[Size];
        try
        {
            return Status(CurrentFolder, path, NoFollow, User, ref buffer[0]) == 0 && ReadUser(buffer) != OwnUser();
        }
        catch (EntryPointNotFoundException)
        {
            return false; // C libraries from before 2018 have no statx.
        }
    }

    /// <summary>
    /// The owner of a path and whether it is a regular file, following links. Null if the path is missing or the system does not report
    /// them.
    /// </summary>
    public static ((uint User, uint Group) Owner, bool IsFile)? Of(string path)
    {
        var buffer = new byte[Size];
        try
        {
            return OperatingSystem.IsLinux() && Status(CurrentFolder, path, flags: 0, TypeAndOwner, ref buffer[0]) == 0
                ? (
                    (ReadUser(buffer), BitConverter.ToUInt32(buffer, GroupAt)),
                    (BitConverter.ToUInt16(buffer, ModeAt) & TypeBits) == RegularFile
                )
                : null;
        }
        catch (EntryPointNotFoundException)
        {
            return null; // C libraries from before 2018 have no statx.
        }
    }

    /// <summary>True if this process runs as root.</summary>
    public static bool IsRoot => !OperatingSystem.IsWindows() && OwnUser() == 0;

    /// <summary>The user and group IDs of a local user; null if there is no user of this name.</summary>
    public static (uint User, uint Group)? Find(string name) =>
        File.Exists(Accounts)
        && File.ReadLines(Accounts).Select(line => line.Split(':')).FirstOrDefault(fields => fields.Length > 3 && fields[0] == name)
            is { } account
        && uint.TryParse(account[2], NumberStyles.None, CultureInfo.InvariantCulture, out var user)
        && uint.TryParse(account[3], NumberStyles.None, CultureInfo.InvariantCulture, out var group)
            ? (user, group)
            : null;

    /// <summary>Changes the owner of a file or folder. Only root may do this.</summary>
    /// <exception cref="StateException">The system refuses.</exception>
    public static void Give(string path, (uint User, uint Group) owner)
    {
        if (Change(path, owner.User, owner.Group) != 0)
        {
            throw new StateException($"{path} cannot be given to user {owner.User}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private static uint ReadUser(byte[] buffer) =>
        BitConverter.IsLittleEndian
            ? BinaryPrimitives.ReadUInt32LittleEndian(buffer.AsSpan(UserAt))
            : BinaryPrimitives.ReadUInt32BigEndian(buffer.AsSpan(UserAt));

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Status(int folder, string path, int flags, uint mask, ref byte buffer);

    [LibraryImport("libc", EntryPoint = "chown", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Change(string path, uint user, uint group);

    [LibraryImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial uint OwnUser();
}
