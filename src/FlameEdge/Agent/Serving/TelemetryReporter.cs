using FlameEdge.Control.Fleet;

namespace FlameEdge.Agent.Serving;

/// <summary>
/// Decides when to publish the telemetry figures. It publishes at most once a minute, because some connections are metered. Thread-safe.
/// </summary>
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

    /// <summary>The figures in the agent's birth message.</summary>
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

    /// <summary>Sets the figures for a birth message that is published for another reason.</summary>
    public void Announce(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (_gate)
        {
            _latest = _announced = figures;
        }
    }

    /// <summary>
    /// Records the current figures. Returns true if they need a new birth message, because a count changed by a tenth or a new field is
    /// dropped.
    /// </summary>
    public bool Update(IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        lock (_gate)
        {
            // Reports the first messages one update later. Otherwise half of a burst would be shown for a minute.
            _hasBegun =
                _latest.Values.Any(static dataset => dataset.Messages > 0 || dataset.Fault is not null)
                || _announced.Values.Any(static dataset => dataset.Blind is not null);
            _latest = figures;

            // A monitor that becomes blind is reported at once. Its recovery is reported later, so that an unstable device causes few
            // messages.
            var isUrgent = figures.Any(one => one.Value.Blind is not null && _announced.GetValueOrDefault(one.Key)?.Blind is null);

            // A dataset's first labels are reported at once, because a job may wait for them.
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

    /// <summary>The figures for the agent's metrics; null if none are due.</summary>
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
        || now.SetAside != before.SetAside
        || now.Raw != before.Raw
        || now.Format != before.Format
        || (now.DroppedPercent > 50) != (before.DroppedPercent > 50)
        || (now.Waiting is null) != (before.Waiting is null)
        || (CountsMessages(before, now) && HasChanged(before.Messages, now.Messages))
        || HasChanged(before.Windows ?? 0, now.Windows ?? 0)
        || now.Dropped.Keys.Except(before.Dropped.Keys).Any()
        || HasChanged(before.Rows.Values.Sum(), now.Rows.Values.Sum())
        || HasChanged(before.Dropped.Values.Sum(), now.Dropped.Values.Sum());

    // The row count stays constant while messages arrive if rows come only from answers, or if the reservoir is full.
    private static bool CountsMessages(TelemetryFigures before, TelemetryFigures now) =>
        now.Waiting is not null || (now.Windows ?? now.Rows.Count) == 0 || now.Messages - before.Messages >= ManyMessages;

    private static bool HasChanged(long before, long now) => Math.Abs(now - before) * ChangedShare > before;
}
