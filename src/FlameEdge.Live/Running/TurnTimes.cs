using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Running;

/// <summary>The times between two rows at which a replay or a backlog takes a turn.</summary>
/// <remarks>An agent takes one each second. A replay takes only those that can change something, at the same whole seconds.</remarks>
internal sealed class TurnTimes
{
    /// <summary>The time between two turns of an agent.</summary>
    public static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly SortedSet<long> _asked = [];

    /// <summary>The earliest time at which a device needs a turn without a new row. Each turn sets it again.</summary>
    public DateTimeOffset Due { get; set; } = DateTimeOffset.MaxValue;

    /// <summary>Adds a wait to a time. Returns the largest date if the sum would overflow.</summary>
    public static DateTimeOffset After(DateTimeOffset now, TimeSpan wait) =>
        wait < DateTimeOffset.MaxValue - now ? now + wait : DateTimeOffset.MaxValue;

    /// <summary>Sets <see cref="Due"/> after a turn.</summary>
    public void Plan(DatasetMonitor monitor, DateTimeOffset now)
    {
        // A turn fits only one device, and stores only the answers of the previous turn. If more is due, the next turn follows at once.
        var wait = monitor.Requests.Answers.HasMore ? TimeSpan.Zero : monitor.Outlook.UntilDue;
        Due = wait > TimeSpan.Zero ? After(now, wait) : now;
    }

    /// <summary>Asks for a turn at this time.</summary>
    public void Add(DateTimeOffset time) => _asked.Add(SecondFrom(time.UtcTicks));

    /// <summary>The next turn after one time and before another; null for none.</summary>
    /// <param name="last">The time of the last turn.</param>
    /// <param name="row">The time of the next row. The second before it always has a turn, so that no deadline is missed.</param>
    public DateTimeOffset? Next(DateTimeOffset last, DateTimeOffset row)
    {
        while (_asked.Count > 0 && _asked.Min <= last.UtcTicks)
        {
            _asked.Remove(_asked.Min);
        }

        var wanted = Math.Min(SecondFrom(Due.UtcTicks), _asked.Count > 0 ? _asked.Min : long.MaxValue);
        var next = Math.Min(Math.Max(wanted, SecondFrom(last.UtcTicks + 1)), SecondFrom(row.UtcTicks) - Second.Ticks);
        return next > last.UtcTicks ? new DateTimeOffset(next, TimeSpan.Zero) : null;
    }

    private static long SecondFrom(long ticks) => (ticks + Second.Ticks - 1) / Second.Ticks * Second.Ticks;
}
