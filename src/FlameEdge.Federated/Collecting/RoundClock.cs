namespace FlameEdge.Federated.Collecting;

/// <summary>Measures the time of a round, starting when this object is created.</summary>
/// <param name="deadline">How long the round may take.</param>
internal sealed class RoundClock(TimeProvider time, TimeSpan deadline)
{
    private readonly long _start = time.GetTimestamp();

    public TimeSpan Deadline => deadline;

    public TimeSpan Elapsed => time.GetElapsedTime(_start);

    public TimeSpan Left => deadline - Elapsed;
}
