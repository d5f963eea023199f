using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>What one device shows in its state message, and in the overview of its dataset.</summary>
internal sealed class DeviceStatus(WatchedDevice device, ChangeWatch changes)
{
    private const double MaxShownScore = 999;
    private readonly UncheckedFields _unchecked = new(device.Terms, device.Silence, device.States);

    /// <summary>The readings that it shows before its first window.</summary>
    public FirstReadings First { get; } = new(device.Terms.Fields);

    /// <summary>The last answer that was kept; null for none.</summary>
    public LiveAnswer? Answer { get; set; }

    /// <summary>The anomaly score, as the key <c>unusual</c> shows it.</summary>
    public double? Score => device.Detectors.Score is { } score && !device.IsPaused ? Math.Round(Math.Min(score, MaxShownScore), 2) : null;

    /// <summary>The device's condition in one word.</summary>
    public string Condition =>
        device.IsPaused ? "paused"
        : device.IsSilent ? "silent"
        : device.Alarm is not null ? "alarm"
        : "normal";

    /// <summary>The usual range of each value, in the device's last mode.</summary>
    public IReadOnlyList<UsualRange> Ranges => device.Detectors.Baseline.Ranges;

    /// <summary>Its operating modes; empty while it has no usual ranges.</summary>
    public OperatingMode[] Modes => Ranges.Count == 0 ? [] : device.Detectors.Baseline.Comparer.ShownModes;

    /// <summary>True if the state shows the values of the last window, or the readings before the first window.</summary>
    public bool ShowsValues =>
        device is { Terms: { IsMetered: false, SendsHistory: true, WatchesUsual: true }, IsSilent: false }
        && (device.Targets.Newest is not null || First.AreShown);

    /// <summary>The values that the state shows; null if it shows none.</summary>
    public IReadOnlyDictionary<string, double>? Values =>
        !ShowsValues ? null
        : device.Targets.Newest is { } last ? ShownValues.Of(device.Terms, last.Values, Ranges, changes.Changed)
        : First.Shown;

    // True if the last picture or clip got no class, and either the settings expect one or nothing else checks it.
    private bool LacksClass =>
        device.Terms is { IsMedia: true } and ({ Model: not null } or { WatchesUsual: false })
        && device is { Targets.Last: not null, Classes.Named: null, IsSilent: false, IsPaused: false };

    /// <summary>Records a single reading. Returns false once the device has a window.</summary>
    public bool Preview(int field, double value, TimeSpan now)
    {
        First.Take(field, value, now);
        return device.Targets.Newest is null;
    }

    /// <summary>The state message, without its time.</summary>
    public LiveState State(TimeSpan now, DateTimeOffset utc)
    {
        var (terms, alarm, classes, baseline) = (device.Terms, device.Alarm, device.Classes, device.Detectors.Baseline);
        var isLearning = terms.WatchesUsual && baseline.IsLearning && !device.Silence.HasOnlyStates;
        return new()
        {
            Device = device is { Name: "", Naming: { Given: null, Described: null } } ? Channels.LiveTopic.All : device.Shown,
            Place = device.Captions.Place,
            Shown = device.Captions.Fields,
            Successor = device.Silence.Successor,
            Class = classes.Class,
            Confidence = classes.Confidence is { } sure ? Math.Round(sure, 2) : null,
            From = classes.From,
            Unusual = Score,
            Numbers = device.IsSilent ? null : device.Windows.Numbers.Shown,
            LearningUntil = isLearning ? utc + (baseline.LearnedAt - device.Clock.Age(now)) : null,
            Heard = device.LastValueTime(now, utc),
            States = terms is { IsMetered: false, SendsHistory: true } ? device.States.Values : null,
            Limits = device.Limits.Texts,
            Bounds = device.Limits.Bounds,
            Bearing = device.Bearing?.Given,
            Unchecked = LacksClass ? terms.Fields : _unchecked.Of(device.Known),
            Ended = alarm is null ? device.Causes.LastEnd : null,
            Silent = device.IsSilent,
            Alarm = alarm is not null,
            Acknowledged = alarm?.Acknowledged,
            AcknowledgedBy = alarm?.Acknowledged is null ? null : device.Journal.AcknowledgedBy,
            Incident = device.Causes.Incident,
            Note = device.Journal.LastNote,
            Text = device.Causes.Text,
            Causes = device.Sources.Shown.At(now, utc),
            Answer = Answer is { } kept && terms.NameOf(kept.Class) is { } name ? kept with { Class = name } : null,
            Since = device.Transitions.Since,
            Paused = utc + (device.PausedUntil - now),
        };
    }
}
