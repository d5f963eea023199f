using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Holds back workers whose state would exceed the agent's storage limit or the free disk space. The files already in the state folder
/// count towards the limit.
/// </summary>
/// <param name="limitBytes">Space for state and data.</param>
/// <param name="sources">The state folder and the running workers.</param>
/// <param name="time">The clock that limits measuring the folder to once in 30 s.</param>
internal sealed class StorageGate(long limitBytes, GateSources sources, TimeProvider time) : IWorkGate
{
    private static readonly TimeSpan s_measuredFor = TimeSpan.FromSeconds(30);
    private readonly Lock _gate = new();
    private (long Stamp, long Bytes)? _measured;

    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var needs = ThreadGate.RoleOf(job, worker).Needs.StorageBytes ?? 0;
        if (needs > limitBytes)
        {
            return new($"storage: needs {Figures.Megabytes(needs)}, at most {Figures.Megabytes(limitBytes)} here", IsForGood: true);
        }

        // A running worker's needs may already be part of the used space, so only those of a new worker are added.
        var more = sources.Running().Contains((job.Name, worker.Id)) ? 0 : needs;
        var used = UsedBytes();
        if (used + more > limitBytes)
        {
            return new(
                $"storage: {Figures.Megabytes(used)} in use"
                    + $"{(more > 0 ? $" and {Figures.Megabytes(more)} needed" : string.Empty)}, at most {Figures.Megabytes(limitBytes)} here",
                IsForGood: false
            )
            {
                Storage = new(used + more - limitBytes, MeasureAgain),
            };
        }

        return FreeBytes() is { } free && more > free
            ? new($"storage: needs {Figures.Megabytes(more)}, {Figures.Megabytes(free)} free on the disk", IsForGood: false)
            {
                Storage = new(more - free, MeasureAgain),
            }
            : null;
    }

    private void MeasureAgain()
    {
        lock (_gate)
        {
            _measured = null;
        }
    }

    private long UsedBytes()
    {
        lock (_gate)
        {
            if (_measured is { } last && time.GetElapsedTime(last.Stamp) < s_measuredFor)
            {
                return last.Bytes;
            }

            var bytes = SizeOf(sources.StateFolder);
            _measured = (time.GetTimestamp(), bytes);
            return bytes;
        }
    }

    // Files may be created or deleted during the count.
    internal static long SizeOf(string folder)
    {
        var bytes = 0L;
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            IgnoreInaccessible = true,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        try
        {
            foreach (var file in new DirectoryInfo(folder).EnumerateFiles("*", options))
            {
                bytes += file.Exists ? file.Length : 0;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Use the bytes counted so far.
        }

        return bytes;
    }

    private long? FreeBytes()
    {
        try
        {
            return new DriveInfo(Path.GetFullPath(sources.StateFolder)).AvailableFreeSpace;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }
}
