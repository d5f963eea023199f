using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Files;

/// <summary>Changes files that another program, such as a backup, may have open. Windows refuses the change during that time.</summary>
internal static class BusyFile
{
    private const int AccessDenied = unchecked((int)0x80070005);
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int LockViolation = unchecked((int)0x80070021);
    private const int FolderNotEmpty = unchecked((int)0x80070091);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    /// <summary>Deletes a file if it exists.</summary>
    public static void Delete(string path) => Retry(() => File.Delete(path));

    /// <summary>Deletes a folder with its content.</summary>
    public static void DeleteFolder(string path) => Retry(() => Directory.Delete(path, recursive: true));

    /// <summary>Makes a change. Only Windows needs more than one try.</summary>
    /// <inheritdoc cref="Repeat" path="/exception"/>
    public static void Retry(Action change) =>
        Retry(() =>
        {
            change();
            return true;
        });

    /// <inheritdoc cref="Retry(Action)"/>
    [SuppressMessage("ApiDesign", "RS0030", Justification = "Windows gives no signal when a file is closed.")]
    public static T Retry<T>(Func<T> change) => OperatingSystem.IsWindows() ? Repeat(change, Thread.Sleep) : change();

    /// <summary>Repeats a change that Windows refuses, for up to five seconds.</summary>
    /// <exception cref="FileInUseException">Windows still refuses it.</exception>
    public static T Repeat<T>(Func<T> change, Action<TimeSpan> wait)
    {
        for (var waited = TimeSpan.Zero; ; waited += s_pause)
        {
            try
            {
                return change();
            }
            catch (SystemException error) when (error.HResult is AccessDenied or SharingViolation or LockViolation or FolderNotEmpty)
            {
                if (waited >= s_patience)
                {
                    throw new FileInUseException(error);
                }

                wait(s_pause);
            }
        }
    }
}
