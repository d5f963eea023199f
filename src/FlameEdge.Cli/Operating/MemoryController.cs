using FlameEdge.Agent;

namespace FlameEdge.Cli.Operating;

/// <summary>Whether the kernel can keep a service to its memory.</summary>
internal static class MemoryController
{
    private const string Unified = "/sys/fs/cgroup/cgroup.controllers";

    /// <summary>A finding where the kernel was started without its memory controller, as Raspberry Pi OS does; nothing elsewhere.</summary>
    public static IEnumerable<Finding> Findings() =>
        File.Exists(Unified) ? Of(File.ReadAllText(Unified), File.ReadAllText("/proc/cmdline")) : [];

    /// <summary>The same for these texts of the kernel.</summary>
    /// <param name="controllers">The controllers it has.</param>
    /// <param name="commandLine">What it was started with.</param>
    public static IEnumerable<Finding> Of(string controllers, string commandLine)
    {
        // A container may see fewer controllers than its machine has: there the command line says nothing of it.
        if (!controllers.Split([' ', '\n']).Contains("memory") && commandLine.Contains("cgroup_disable=memory", StringComparison.Ordinal))
        {
            yield return new(
                false,
                "memory limit",
                "the kernel's memory controller is off, so MemoryMax= of a service has no effect; add cgroup_enable=memory to the line in /boot/firmware/cmdline.txt and restart",
                ExitCode.Ok
            );
        }
    }
}
