namespace FlameEdge.Telemetry.Collecting;

/// <summary>The monotonic clock of a dataset's arrivals, in seconds. It continues after a restart, so stored times stay valid.</summary>
internal sealed class ArrivalClock(TimeProvider time)
{
    // The date and the monotonic clock drift apart by less than this, unless the date is set.
    private const double SameSeconds = 2;

    private readonly long _start = time.GetTimestamp();
    private double _before;

    public double Now => _before + time.GetElapsedTime(_start).TotalSeconds;

    private double Date => (time.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalSeconds;

    private double Uptime => (double)time.GetTimestamp() / time.TimestampFrequency;

    /// <summary>Writes the present moment.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(Now);
        writer.Write(Date);
        writer.Write(Uptime);
    }

    /// <summary>Continues from a stored moment.</summary>
    /// <returns>
    /// The seconds since that moment. They are uncertain after a reboot, because a computer without a battery starts with an old date.
    /// </returns>
    public (double Seconds, bool IsSure) Restore(BinaryReader reader)
    {
        var then = reader.ReadDouble();
        var byDate = Date - reader.ReadDouble();
        var byUptime = Uptime - reader.ReadDouble();
        var away = Math.Max(0, byDate);
        _before += then + away - Now;
        return (away, Math.Abs(away - byUptime) <= SameSeconds);
    }
}
