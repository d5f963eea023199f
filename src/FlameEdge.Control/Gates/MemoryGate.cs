using System.Globalization;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Holds back workers whose memory does not fit beside the process's resident memory. The limit is the lower of the agent's and the control
/// group's (a service's MemoryMax, or a container's limit).
/// </summary>
/// <param name="limitBytes">Memory of the process with all its workers.</param>
/// <param name="sources">The system folders and the running workers.</param>
internal sealed class MemoryGate(long limitBytes, GateSources sources) : IWorkGate
{
    /// <summary>The prefix of this gate's reasons.</summary>
    internal const string ReasonStart = "memory: ";

    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var limit = Math.Min(limitBytes, GroupLimit() ?? long.MaxValue);
        var needs = WorkerMemory.NeedOf(job, ThreadGate.RoleOf(job, worker));
        if (needs > limit)
        {
            return new($"{ReasonStart}needs {Figures.Megabytes(needs)}, at most {Figures.Megabytes(limit)} here", IsForGood: true);
        }

        // Running workers are already resident. Only the one that started last is held back, because the others may fit without it.
        var resident = ResidentBytes();
        var running = sources.Running();
        var isRunning = running.Contains((job.Name, worker.Id));
        if (isRunning && running.Last() != (job.Name, worker.Id))
        {
            return null;
        }

        var more = isRunning ? 0 : needs;
        return resident + more > limit
            ? new(
                $"{ReasonStart}{Figures.Megabytes(resident)} in use"
                    + $"{(more > 0 ? $" and {Figures.Megabytes(more)} needed" : string.Empty)}, at most {Figures.Megabytes(limit)} here",
                IsForGood: false
            )
            : null;
    }

    private long ResidentBytes()
    {
        try
        {
            var line = File.ReadLines(Path.Combine(sources.ProcFolder, "self", "status"))
                .FirstOrDefault(line => line.StartsWith("VmRSS:", StringComparison.Ordinal));
            return long.TryParse(
                line?[6..].Replace("kB", string.Empty, StringComparison.Ordinal).Trim(),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var kilobytes
            )
                ? kilobytes * 1024
                : 0;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Environment.WorkingSet;
        }
    }

    // Reads the path of a version 2 control group, such as 0::/system.slice/flame-edge-agent.service. The lowest limit along it applies.
    private long? GroupLimit()
    {
        var group = Figures.Line(Path.Combine(sources.ProcFolder, "self", "cgroup"));
        if (group is null || !group.StartsWith("0::/", StringComparison.Ordinal) || group.Contains("..", StringComparison.Ordinal))
        {
            return null;
        }

        long? least = null;
        var root = Path.Combine(sources.SysFolder, "fs", "cgroup");
        // The loop ends above the root of the control groups, so the parent folder is never null.
        for (var folder = Path.Combine(root, group[4..]); folder.Length >= root.Length; folder = Path.GetDirectoryName(folder)!)
        {
            if (Figures.Read(Path.Combine(folder, "memory.max")) is { } limit)
            {
                least = Math.Min(least ?? long.MaxValue, limit);
            }
        }

        return least;
    }
}
