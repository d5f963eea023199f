using FlameEdge.Control.Fleet;

namespace FlameEdge.Agent.Serving;

/// <summary>Decides when the figures of telemetry are worth a message: once a minute at most, since some lines cost money. Thread-safe.</summary>
internal sealed class TelemetryReporter(TimeProvider time)
{
    private const int ChangedShare = 10;
    private const int ManyMessages = 100;
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private readonly Lock gate = new();
    private readonly long started = time.GetTimestamp();
    private IReadOnlyDictionary<string, TelemetryFigures> latest = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal);
    private IReadOnlyDictionary<string, TelemetryFigures> announced = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal);
    private long? announcedAt;
    private long? sentAt;
    private bool hasBegun;

    /// <summary>The figures in the agent's birth.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures> Announced
    {
        get
        {
            lock (gate)
            {
                return announced;
            }
        }
    }

    /// <summary>Puts figures into the birth that is posted for another reason.</summary>
    public void Announce(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (gate)
        {
            latest = announced = figures;
        }
    }

    /// <summary>Takes the figures as they are now; true where the birth is to be posted for them: a tenth has changed, or something new is dropped.</summary>
    public bool Update(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (gate)
        {
            // The first messages are reported at the next update: half a burst would be shown for a minute.
            hasBegun = latest.Values.Any(static dataset => dataset.Messages > 0 || dataset.Fault is not null)
                || announced.Values.Any(static dataset => dataset.Blind is not null);
            latest = figures;

            // A monitor that goes blind is reported at once. Its recovery waits, so a device that comes and goes causes few messages.
            var isUrgent = figures.Any(one => one.Value.Blind is not null && announced.GetValueOrDefault(one.Key)?.Blind is null);

            // A job may wait for a dataset's first labels.
            isUrgent |= figures.Any(one => one.Value.Windows is null && announced.GetValueOrDefault(one.Key)?.Windows is not null);
            var isEarly = announcedAt is { } last && time.GetElapsedTime(last) < Interval;
            var hasNews = figures.Any(dataset => IsWorthReporting(announced.GetValueOrDefault(dataset.Key), dataset.Value));
            if (!isUrgent && (!hasBegun || isEarly || !hasNews))
            {
                return false;
            }

            announced = figures;
announcedAt = time.GetTimestamp();
            return true;
        }
    }

    /// <summary>The figures for the agent's metrics; null where none are due.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? TakeDue()
    {
        lock (gate)
        {
            if (latest.Count == 0 || (sentAt is { } last ? time.GetElapsedTime(last) < Interval : !hasBegun && time.GetElapsedTime(started) < Interval))
            {
                return null;
            }

            sentAt = time.GetTimestamp();
            return latest;
        }
    }

    private static bool IsWorthReporting(TelemetryFigures? before, TelemetryFigures now) =>
        before is null
        || (before.Messages == 0 && now.Messages > 0)
        || now.Fault != before.Fault
        || now.Blind != before.Blind
        || (now.DroppedPercent > 50) != (before.DroppedPercent > 50)
        || (now.Waiting is null) != (before.Waiting is null)
        || (CountsMessages(before, now) && HasChanged(before.Messages, now.Messages))
        || HasChanged(before.Windows ?? 0, now.Windows ?? 0)
        || now.Dropped.Keys.Except(before.Dropped.Keys).Any()
        || HasChanged(before.Rows.Values.Sum(), now.Rows.Values.Sum())
        || HasChanged(before.Dropped.Values.Sum(), now.Dropped.Values.Sum());

    // Rows that come only from answers, or fill the reservoir, stand still while messages come.
    private static bool CountsMessages(TelemetryFigures before, TelemetryFigures now) =>
        now.Waiting is not null || (now.Windows ?? now.Rows.Count) == 0 || now.Messages - before.Messages >= ManyMessages;

    private static bool HasChanged(long before, long now) => Math.Abs(now - before) * ChangedShare > before;
}
