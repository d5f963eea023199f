namespace FlameEdge.Agent;

/// <summary>Tracks a worker's repeated failures of the broker and the disk, and decides how long it waits. Not thread-safe.</summary>
internal sealed class WorkerOutages(TimeProvider time)
{
    /// <summary>The pause after the broker's first refusal.</summary>
    public static readonly TimeSpan FirstBrokerPause = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_longestBrokerPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_longRun = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_diskPatience = TimeSpan.FromMinutes(1);
    private (TimeSpan Pause, long EndedAt)? _brokerWait;
    private (long First, long Last)? _diskFaults;

    /// <summary>True if the last disk fault is the first of its series.</summary>
    public bool IsFirstDiskFault => _diskFaults?.First == _diskFaults?.Last;

    /// <summary>The next pause for the broker. The pauses double: 1, 2, 4 … 300 s. After a long run, they start at 1 s again.</summary>
    public TimeSpan NextBrokerPause()
    {
        var pause = _brokerWait is var (last, endedAt) && time.GetElapsedTime(endedAt) < s_longRun ? last * 2 : FirstBrokerPause;
        return pause < s_longestBrokerPause ? pause : s_longestBrokerPause;
    }

    /// <summary>Records that a pause for the broker has ended.</summary>
    public void NoteBrokerPause(TimeSpan pause) => _brokerWait = (pause, time.GetTimestamp());

    /// <summary>Records a disk fault. Returns true if its series began less than a minute ago.</summary>
    public bool NoteDiskFault()
    {
        var now = time.GetTimestamp();
        _diskFaults = _diskFaults is var (first, last) && time.GetElapsedTime(last, now) < s_diskPatience ? (first, now) : (now, now);
        return time.GetElapsedTime(_diskFaults.Value.First, now) < s_diskPatience;
    }
}
