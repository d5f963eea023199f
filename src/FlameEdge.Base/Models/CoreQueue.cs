namespace FlameEdge.Models;

/// <summary>The queue of a process that runs all workers of a job, and has fewer cores than its trainers need together.</summary>
/// <remarks>On a fleet each trainer has its own cores, so this queue must not make a trainer late.</remarks>
/// <param name="turns">How many trainers use a core one after the other; at least 2.</param>
internal sealed class CoreQueue(TimeProvider time, int turns)
{
    private long _lastStart = time.GetTimestamp();

    /// <summary>How many trainers use a core one after the other.</summary>
    public int Turns => turns;

    /// <summary>Creates the queue; null if all trainers can compute at once.</summary>
    /// <param name="threads">The threads that each trainer needs.</param>
    /// <param name="cores">The threads that may compute at once.</param>
    public static CoreQueue? Of(TimeProvider time, IReadOnlyCollection<int> threads, int cores)
    {
        var atOnce = Math.Max(1, cores / threads.DefaultIfEmpty(1).Max());
        return threads.Count > atOnce ? new(time, (threads.Count + atOnce - 1) / atOnce) : null;
    }

    /// <summary>Records that a trainer has got its core.</summary>
    public void NoteStart() => Volatile.Write(ref _lastStart, time.GetTimestamp());

    /// <summary>The part of a wait that counts towards its deadline: the time since the last trainer got its core.</summary>
    /// <remarks>Each turn gets one deadline at most, so the wait ends even while other rounds keep the queue moving.</remarks>
    public TimeSpan Counted(TimeSpan elapsed, TimeSpan deadline)
    {
        var sinceStart = Math.Min(elapsed.Ticks, time.GetElapsedTime(Volatile.Read(ref _lastStart)).Ticks);
        return new((long)Math.Max(sinceStart, elapsed.Ticks - ((double)deadline.Ticks * (turns - 1))));
    }
}
