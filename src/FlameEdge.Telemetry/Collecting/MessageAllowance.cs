namespace FlameEdge.Telemetry.Collecting;

/// <summary>A token bucket that holds one minute of messages. It lets a sender deliver its backlog after an outage.</summary>
/// <param name="perSecond">Messages a second.</param>
internal sealed class MessageAllowance(double perSecond)
{
    private const double HeldSeconds = 60;
    private readonly double _capacity = Math.Max(1, perSecond * HeldSeconds);
    private double _left = double.PositiveInfinity;
    private double _filledAt;

    /// <summary>Takes the token for one message; false if none is left.</summary>
    /// <param name="now">Seconds on a monotonic clock.</param>
    public bool TryTake(double now)
    {
        _left = Math.Min(_capacity, _left + ((now - _filledAt) * perSecond));
        _filledAt = now;
        if (_left < 1)
        {
            return false;
        }

        _left--;
        return true;
    }
}
