using System.Runtime.InteropServices;

namespace FlameEdge.Trainers;

/// <summary>Ends the process group of a child. A dead child has no tree, but its loader's workers are still in its group.</summary>
internal static partial class ProcessGroup
{
    private const int SigKill = 9;

    /// <summary>True if the process with this id leads a group, and this process is not in it.</summary>
    public static bool IsOfOthers(int group) => !OperatingSystem.IsWindows() && group > 1 && GroupOf(group) == group && GroupOf(0) != group;

    /// <summary>Kills all processes of a group, if it exists.</summary>
    public static void Kill(int group)
    {
        if (!OperatingSystem.IsWindows() && group > 1)
        {
            _ = Signal(-group, SigKill);
        }
    }

    [LibraryImport("libc", EntryPoint = "getpgid")]
    private static partial int GroupOf(int process);

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Signal(int process, int signal);
}
