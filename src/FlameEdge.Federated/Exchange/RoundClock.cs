using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Exchange;

/// <summary>Measures the time of a round, starting when this object is created.</summary>
/// <param name="deadline">How long the round may take.</param>
internal sealed class RoundClock(RoleContext context, TimeSpan deadline)
{
    private readonly long _start = context.Time.GetTimestamp();

    public TimeSpan Deadline => deadline;

    public TimeSpan Elapsed => context.Time.GetElapsedTime(_start);

    /// <summary>The time that counts towards the deadline. It starts again whenever a trainer of this process leaves the queue.</summary>
    public TimeSpan Counted => context.Queue?.Counted(Elapsed, deadline) ?? Elapsed;

    public TimeSpan Left => deadline - Counted;
}
