using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

// What a device publishes and stores.
internal sealed partial class WatchedDevice
{
    /// <summary>The device's state message, without its time.</summary>
    public LiveState State(TimeSpan now, DateTimeOffset utc) =>
        new()
        {
            Device = Name.Length == 0 && (_shown.Given ?? _shown.Described) is null ? Channels.LiveTopic.All : Shown,
            Place = Captions.Place,
            Shown = Captions.Fields,
            Successor = Successor,
            Class = _classes.Class,
            Confidence = _classes.Confidence is { } sure ? Math.Round(sure, 2) : null,
            From = _classes.From,
            Unusual = Unusual,
            Numbers = IsSilent ? null : _numbers.Shown,
            LearningUntil =
                _terms.WatchesUsual && _detectors.Baseline.IsLearning && !_silence.HasOnlyStates ? utc + (_detectors.Baseline.LearnedAt - _clock.Age(now)) : null,
            Heard = LastValueTime(now, utc),
            States = _terms is { IsMetered: false, SendsHistory: true } ? States.Values : null,
            Limits = Limits.Texts,
            Bounds = Limits.Bounds,
            Bearing = Bearing?.Given,
            Unchecked = LacksClass ? _terms.Fields : _unchecked.Of(Known),
            Ended = Alarm is null ? Causes.LastEnd : null,
            Silent = IsSilent,
            Alarm = Alarm is not null,
            Acknowledged = Alarm?.Acknowledged,
            AcknowledgedBy = Alarm?.Acknowledged is null ? null : Journal.AcknowledgedBy,
            Incident = Causes.Incident,
            Note = Journal.LastNote,
            Text = Causes.Text,
            Causes = _sources.Shown.At(now, utc),
            Answer = Answer is { } kept && _terms.NameOf(kept.Class) is { } name ? kept with { Class = name } : null,
            Since = _since,
            Paused = _pausedUntil is { } until ? utc + (until - now) : null,
        };

    /// <summary>Returns the state to restore after a restart, which then counts as stored.</summary>
    public DeviceMemory Save(TimeSpan now, DateTimeOffset utc, bool isLast)
    {
        var seen = _clock.Seen(now);
        var (sight, habit) = _silence.Save(now);
        _pending.NoteSave(seen);
        _savedQuestion = Question;
        _savedVersion = Causes.Version;
        var memory = new DeviceMemory
        {
            Name = Name,
            GivenName = _shown.Given,
            DescribedName = _shown.Described,
            Predecessor = _terms.Predecessor,
            GivenPlace = Captions.GivenPlace,
            GivenFields = Captions.GivenFields,
            Scope = _terms.Scope?.Only,
            OwnLevel = Level == DeviceName.LevelOf(Name) ? null : Level,
            Dataset = _terms.Dataset,
            IsAnnounced = _terms.IsAnnounced,
            WatchedSeconds = _clock.Age(now).TotalSeconds,
            SilentSeconds = IsSilent ? sight.QuietSeconds : 0,
            Sight = sight,
            Silence = habit,
            ClockBehind = Record.ClockBehind,
            Usual = _detectors.Baseline.Save(seen),
            Checks = isLast || _detectors.Checks.IsSaveDue ? _detectors.Checks.Save() : null,
            Lessons = Lessons.Count,
            FitSeconds = Lessons.Fits.SecondsLeft(now),
            Unusual = _detectors.Save(seen) with { Time = Targets.Newest?.Time },
            Classes = _classes.Save(seen),
            CorrectedClass = _classes.Corrected,
            Question = Question,
            Change = _changes.Last,
            Bearing = Bearing?.Save(),
            Heard = LastValueTime(now, utc),
            Since = _since,
            Paused = utc + (_pausedUntil - now),
            PausedSeconds = (_pausedUntil - now)?.TotalSeconds,
        };
        return _sources.Save(memory);
    }

    private DateTimeOffset? LastValueTime(TimeSpan now, DateTimeOffset utc) => utc - (now - _receivedAt) ?? _receivedBefore;

    // True if the last picture or clip got no class, and either the settings expect one or nothing else checks it.
    private bool LacksClass =>
        _terms is { IsMedia: true } and ({ Model: not null } or { WatchesUsual: false })
        && Targets.Last is not null
        && _classes.Named is null
        && !IsSilent
        && !IsPaused;
}
