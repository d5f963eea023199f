using FlameEdge.Control.Fleet;

namespace FlameEdge.Agent.Serving;

/// <summary>Decides when the figures of telemetry are worth a message: once a minute at most, since some lines cost money. Thread-safe.</summary>
internal sealed class TelemetryReporter(TimeProvider time)
{
    private const int ChangedShare = 10;
    private const int ManyMessages = 100;
    private static readonly TimeSpan s_interval = TimeSpan.FromMinutes(1);
    private readonly Lock _gate = new();
    private readonly long _started = time.GetTimestamp();
    private IReadOnlyDictionary<string, TelemetryFigures> _latest = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal);
    private IReadOnlyDictionary<string, TelemetryFigures> _announced = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal);
    private long? _announcedAt;
    private long? _sentAt;
    private bool _hasBegun;

    /// <summary>The figures in the agent's birth.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures> Announced
    {
        get
        {
            lock (_gate)
            {
                return _announced;
            }
        }
    }

    /// <summary>Puts figures into the birth that is posted for another reason.</summary>
    public void Announce(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (_gate)
        {
            _latest = _announced = figures;
        }
    }

    /// <summary>Takes the figures as they are now; true where the birth is to be posted for them: a tenth has changed, or something new is dropped.</summary>
    public bool Update(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (_gate)
        {
            // The first messages are reported at the next update: half a burst would be shown for a minute.
            _hasBegun =
                _latest.Values.Any(static dataset => dataset.Messages > 0 || dataset.Fault is not null)
                || _announced.Values.Any(static dataset => dataset.Blind is not null);
            _latest = figures;

            // A monitor that goes blind is reported at once. Its recovery waits, so a device that comes and goes causes few messages.
            var isUrgent = figures.Any(one => one.Value.Blind is not null && _announced.GetValueOrDefault(one.Key)?.Blind is null);

            // A job may wait for a dataset's first labels.
            isUrgent |= figures.Any(one => one.Value.Windows is null && _announced.GetValueOrDefault(one.Key)?.Windows is not null);
            var isEarly = _announcedAt is { } last && time.GetElapsedTime(last) < s_interval;
            var hasNews = figures.Any(dataset => IsWorthReporting(_announced.GetValueOrDefault(dataset.Key), dataset.Value));
            if (!isUrgent && (!_hasBegun || isEarly || !hasNews))
            {
                return false;
            }

            _announced = figures;
            _announcedAt = time.GetTimestamp();
            return true;
        }
    }

    /// <summary>The figures for the agent's metrics; null where none are due.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? TakeDue()
    {
        lock (_gate)
        {
            if (
                _latest.Count == 0
                || (_sentAt is { } last ? time.GetElapsedTime(last) < s_interval : !_hasBegun && time.GetElapsedTime(_started) < s_interval)
            )
            {
                return null;
            }

            _sentAt = time.GetTimestamp();
            return _latest;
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
