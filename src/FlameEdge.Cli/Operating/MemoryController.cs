using FlameEdge.Agent;

namespace FlameEdge.Cli.Operating;

/// <summary>Checks whether the kernel can limit a service's memory.</summary>
internal static class MemoryController
{
    private const string Unified = "/sys/fs/cgroup/cgroup.controllers";

    /// <summary>A finding if the kernel was started without its memory controller, as on Raspberry Pi OS; else nothing.</summary>
    public static IEnumerable<Finding> Findings() =>
        File.Exists(Unified) ? Of(File.ReadAllText(Unified), File.ReadAllText("/proc/cmdline")) : [];

    /// <summary>The findings for the given kernel texts.</summary>
    /// <param name="controllers">The list of available cgroup controllers.</param>
    /// <param name="commandLine">The kernel's command line.</param>
    public static IEnumerable<Finding> Of(string controllers, string commandLine)
    {
        // A container may see fewer controllers than its host has, so the kernel's command line must confirm it.
        if (!controllers.Split([' ', '\n']).Contains("memory") && commandLine.Contains("cgroup_disable=memory", StringComparison.Ordinal))
        {
            yield return new(
                false,
                "memory limit",
                "the kernel's memory controller is off, so MemoryMax= of a service has no effect; "
                    + "add cgroup_enable=memory to the line in /boot/firmware/cmdline.txt and restart",
                ExitCode.Ok
            );
        }
    }
}
