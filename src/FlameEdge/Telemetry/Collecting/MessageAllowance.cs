namespace FlameEdge.Telemetry.Collecting;

/// <summary>A bucket of one second's messages that fills as time goes by.</summary>
internal sealed class MessageAllowance
{
    private readonly double perSecond;
    private readonly TimeProvider time;
    private double left;
    private long filledAt;

    public MessageAllowance(double perSecond, TimeProvider time)
    {
        this.perSecond = left = perSecond;
        this.time = time;
        filledAt = time.GetTimestamp();
    }

    /// <summary>Takes one message out; false where none is left.</summary>
    public bool TryTake()
    {
        var now = time.GetTimestamp();
        left = Math.Min(Math.Max(1, perSecond), left + (time.GetElapsedTime(filledAt, now).TotalSeconds * perSecond));
        filledAt = now;
        if (left < 1)
        {
            return false;
        }

        left--;
        return true;
    }
}
