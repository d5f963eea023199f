using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Files;

/// <summary>Renames files and folders. Windows refuses that while another program, such as a backup, has one of them open.</summary>
[SuppressMessage("ApiDesign", "RS0030", Justification = "All renames come here. Windows gives no signal when a file is closed.")]
internal static class Rename
{
    private const int AccessDenied = unchecked((int)0x80070005);
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int LockViolation = unchecked((int)0x80070021);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    /// <summary>Renames a file.</summary>
    public static void File(string from, string to, bool overwrite = false) => Run(() => System.IO.File.Move(from, to, overwrite));

    /// <summary>Renames a folder.</summary>
    public static void Folder(string from, string to) => Run(() => Directory.Move(from, to));

    /// <summary>Repeats a rename that Windows refuses, for up to five seconds.</summary>
    /// <exception cref="FileInUseException">Windows still refuses it.</exception>
    public static void Repeat(Action rename, Action<TimeSpan> wait)
    {
        for (var waited = TimeSpan.Zero; ; waited += s_pause)
        {
            try
            {
                rename();
                return;
            }
            catch (SystemException error) when (error.HResult is AccessDenied or SharingViolation or LockViolation)
            {
                if (waited >= s_patience)
                {
                    throw new FileInUseException(error);
                }

                wait(s_pause);
            }
        }
    }

    private static void Run(Action rename)
    {
        if (OperatingSystem.IsWindows())
        {
            Repeat(rename, Thread.Sleep);
        }
        else
        {
            rename();
        }
    }
}
