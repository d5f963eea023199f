using FlameEdge.Channels;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Questions;

namespace FlameEdge.Live.Devices;

/// <summary>Queues a message for a dataset's devices whenever a retained message is out of date. Not thread-safe.</summary>
/// <param name="begun">When watching began.</param>
internal sealed class DevicePosts(MonitorRules terms, DateTimeOffset begun, ImpairmentAlarm impaired)
{
    private readonly Dictionary<string, LiveAlarm?> _alarms = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (LiveAlarm? Alarm, LiveIncident? Incident, bool IsResting)> _reported = new(StringComparer.Ordinal);
    private readonly Dictionary<string, OpenQuestion?> _questions = new(StringComparer.Ordinal);
    private readonly DueMessages _due = new(terms);
    private readonly PostedStates _posted = new(terms.IsMetered);
    private readonly SharedAlarm _shared = new(terms.Dataset);
    private ModelOutputs _outputs = new(terms.AllClasses) { IsAssumed = true };
    private int _classVersion = terms.Added?.Version ?? 0;
    private DateTimeOffset _sharedSince = begun;
    private bool _hasNewClasses;
    private bool _isSharedAnnounced;
    private bool _isSharedPosted;

    // True if an alarm or the number of devices may have changed, so that a shared alarm can begin.
    private bool _mayShare;

    /// <summary>The retained messages of a device, in the order in which the agent deletes them.</summary>
    /// <remarks>The announcement goes first, because Home Assistant's templates fail on an empty state.</remarks>
    public static IReadOnlyList<LiveKind> RetainedKinds(bool isAnnounced) =>
        isAnnounced
            ? [LiveKind.Discovery, LiveKind.State, LiveKind.Alarm, LiveKind.Question]
            : [LiveKind.State, LiveKind.Alarm, LiveKind.Question];

    /// <summary>
    /// Builds a device's discovery message from its level, its name, the model's outputs and its captions; null for no discovery.
    /// </summary>
    public Func<string, string, ModelOutputs, DeviceCaptions?, byte[]>? Announcement { get; init; }

    /// <summary>Why the monitor cannot see the dataset as a whole; null while it can.</summary>
    public string? Impairment { get; set; }

    /// <summary>True if the dataset's classes have changed since the last <see cref="Update"/>.</summary>
    public bool HasOtherClasses => (terms.Added?.Version ?? 0) != _classVersion;

    /// <summary>The alarm of the dataset as a whole.</summary>
    public ImpairmentAlarm Impaired => impaired;

    /// <inheritdoc cref="SharedAlarm.Covers"/>
    public bool Covers(WatchedDevice device) => _shared.Covers(device);

    /// <summary>Restores a device of an earlier run.</summary>
    /// <param name="wasAnnounced">True if the broker retains a discovery message for the device.</param>
    public void Restore(WatchedDevice device, bool wasAnnounced)
    {
        Announce(device);
        if (wasAnnounced && !terms.IsAnnounced)
        {
            _due.Posts.Add(new(device.Level, LiveKind.Discovery, null));
        }

        if (device.Alarm is null)
        {
            // The agent may have been killed after an alarm ended and before it published that.
            _due.ClearAlarm(device.Level, []);
        }

        if (ShownQuestion(device) is null)
        {
            _due.Posts.Add(new(device.Level, LiveKind.Question, null));
        }
    }

    /// <summary>Deletes the alarm of all devices, which an earlier run may have published.</summary>
    public void ClearShared() => _due.ClearAlarm(LiveTopic.All, []);

    /// <summary>Announces a device.</summary>
    public void Announce(WatchedDevice device)
    {
        if (Announcement is null)
        {
            return;
        }

        // If the first message removes entities, the second one omits them.
        var first = Announcement(device.Level, device.Shown, _outputs, device.Captions);
        var second = Announcement(device.Level, device.Shown, _outputs, device.Captions);
        if (!first.AsSpan().SequenceEqual(second))
        {
            _due.Posts.Add(new(device.Level, LiveKind.Discovery, first) { IsRemoval = true });
        }

        _due.Posts.Add(new(device.Level, LiveKind.Discovery, second));
    }

    /// <summary>Sets the outputs of the model in use. Returns true if they have changed.</summary>
    public bool Learn(ModelOutputs known)
    {
        var areOthers = !known.IsSame(_outputs);
        _outputs = known;
        return areOthers;
    }

    /// <summary>Announces all devices again.</summary>
    public void AnnounceAgain(IEnumerable<WatchedDevice> devices)
    {
        _due.Posts.RemoveAll(static post => post is { Kind: LiveKind.Discovery, Payload: not null, IsRemoval: false });
        foreach (var device in devices)
        {
            Announce(device);
        }

        _isSharedAnnounced = false;
    }

    /// <summary>Deletes all retained messages of a device.</summary>
    /// <param name="why">Why its alarm ends, if it has one.</param>
    public void Forget(string level, LiveAlarmEnd? why)
    {
        AlarmEvent[] ends = _alarms.Remove(level, out var alarm) && alarm is not null ? [AlarmEvent.Ended(alarm, why)] : [];
        _reported.Remove(level);
        _questions.Remove(level);
        _posted.Forget(level);
        _mayShare = true;
        foreach (var kind in RetainedKinds(terms.IsAnnounced))
        {
            if (kind == LiveKind.Alarm)
            {
                _due.ClearAlarm(level, ends, isGone: level != LiveTopic.All);
            }
            else
            {
                _due.Posts.Add(new(level, kind, null));
            }
        }
    }

    /// <summary>Deletes the retained messages shared by all devices if too few devices are left.</summary>
    /// <param name="wasShared">False if the alarm was one of the dataset itself, which has recovered.</param>
    public void ForgetShared(int devicesLeft, bool wasShared = true)
    {
        if (devicesLeft < SharedAlarm.Fewest && _isSharedPosted && !impaired.IsOn)
        {
            _isSharedPosted = false;
            _isSharedAnnounced = false;
            Forget(LiveTopic.All, wasShared ? LiveAlarmEnd.Unwatched : null);
        }
    }

    /// <inheritdoc cref="PostedStates.UntilDue"/>
    public TimeSpan UntilDue(WatchedDevice device, TimeSpan now) => _posted.UntilDue(device.Level, now);

    /// <summary>Queues messages for the dataset as a whole, and for the devices whose state differs from what was published.</summary>
    /// <param name="due">The devices that may have changed.</param>
    public void Update(WatchedDevices all, IReadOnlyCollection<WatchedDevice> due, TimeSpan now, DateTimeOffset utc)
    {
        var devices = all.All;
        var covered = _shared.Present?.Kind;
        _mayShare |= due.Any(HasOtherAlarm);
        NoteClasses(devices);
        var isPaused = devices.Count > 0 && devices.All(static device => device.IsPaused);
        impaired.Update(Impairment, isPaused, now, utc);
        if (terms.HasDevices || devices.Count == 0)
        {
            Share(devices, now, utc);
        }
        else
        {
            // The only device of a dataset uses the topics of 'all'.
            _isSharedPosted = false;
            _isSharedAnnounced = false;
        }

        due = _hasNewClasses || covered != _shared.Present?.Kind ? all.WakeAll() : due;
        foreach (var device in due)
        {
            Post(device, now, utc);
        }
    }

    /// <summary>Queues messages for the given devices only. Messages about all devices wait for the next <see cref="Update"/>.</summary>
    public void UpdateOnly(IEnumerable<WatchedDevice> devices, TimeSpan now, DateTimeOffset utc)
    {
        _hasNewClasses = false;
        foreach (var device in devices)
        {
            _mayShare |= HasOtherAlarm(device);
            Post(device, now, utc);
        }
    }

    /// <summary>Moves the queued messages into the result of a turn. They then count as published.</summary>
    public LiveOutput MoveTo(LiveOutput output) => _due.MoveTo(output);

    private bool HasOtherAlarm(WatchedDevice device) => device.Alarm != _alarms.GetValueOrDefault(device.Level);

    // Announcements, alarms and questions list the dataset's classes.
    private void NoteClasses(IReadOnlyCollection<WatchedDevice> devices)
    {
        var version = terms.Added?.Version ?? 0;
        _hasNewClasses = version != _classVersion;
        _classVersion = version;
        if (_hasNewClasses)
        {
            _outputs = _outputs with
            {
                Classes = _outputs.IsAssumed ? terms.AllClasses : [.. _outputs.Classes.Select(terms.NameOf).OfType<string>().Distinct()],
            };
            AnnounceAgain(devices);
        }
    }

    private void Share(IReadOnlyCollection<WatchedDevice> devices, TimeSpan now, DateTimeOffset utc)
    {
        var before = _shared.Present;
        if (_mayShare || before is not null)
        {
            _shared.Update(devices);
            _mayShare = before is not null;
        }

        AlarmEvent[] ends = before is not null && before.Kind != _shared.Present?.Kind ? [AlarmEvent.Ended(before, _shared.LastEnd)] : [];
        if (devices.Count < SharedAlarm.Fewest && !impaired.IsOn)
        {
            ForgetShared(devices.Count, wasShared: before is not null);
            return;
        }

        _isSharedPosted = true;
        if (Announcement is not null && !_isSharedAnnounced)
        {
            _isSharedAnnounced = true;
            _due.Posts.Add(new(LiveTopic.All, LiveKind.Discovery, Announcement(LiveTopic.All, LiveTopic.All, _outputs, null)));
        }

        var alarm = impaired.AddTo(_shared.Present);
        var isPosted = PostAlarm(LiveTopic.All, alarm, ends);
        Report(LiveTopic.All, (alarm, null, _shared.IsResting && !impaired.IsOn), ends, isPosted);
        if (isPosted)
        {
            _sharedSince = alarm?.Time ?? utc;
        }

        PostState(LiveTopic.All, impaired.AddTo(_shared.State(_sharedSince)), now, utc);
    }

    private void Post(WatchedDevice device, TimeSpan now, DateTimeOffset utc)
    {
        var isCovered = _shared.Covers(device);
        var alarm = terms.HasDevices ? device.Alarm : impaired.AddTo(device.Alarm);
        var state = device.Status.State(now, utc) with { Covered = isCovered ? true : null, Question = ShownQuestion(device)?.Text.Id };
        var ends = device.Causes.TakeEnds();
        var isPosted = PostAlarm(device.Level, isCovered ? null : alarm, ends);
        var whole = terms.HasDevices ? device.Causes.OfIncident : impaired.AddTo(device.Causes.OfIncident);
        var isResting = state.Incident?.IsResting == true && (terms.HasDevices || !impaired.IsOn);
        Report(device.Level, (isCovered ? null : whole, state.Incident, isResting), ends, isPosted, state);
        PostQuestion(device, state.Device);
        PostState(device.Level, terms.HasDevices ? state : impaired.AddTo(state), now, utc, device, alarm?.Kind);
    }

    // Returns true if a message was queued.
    private bool PostAlarm(string level, LiveAlarm? alarm, IReadOnlyList<AlarmEvent> ends)
    {
        var hasNewAnswers = _hasNewClasses && alarm is not null && IdOf(alarm) is not null;
        if (_alarms.GetValueOrDefault(level) == alarm && !hasNewAnswers && !ends.Any(static end => end.End?.IsAcceptance == true))
        {
            return false;
        }

        if (level == LiveTopic.All)
        {
            // An alarm that continues after a restart must not be cleared in between.
            _due.Posts.RemoveAll(static post => post is { Level: LiveTopic.All, Kind: LiveKind.Alarm, Payload: null });
        }

        _alarms[level] = alarm;
        _due.AddAlarm(level, alarm is null ? null : WithAnswers(alarm));
        return true;
    }

    // Webhooks follow the incident, which also changes while the retained alarm stays.
    private void Report(
        string level,
        (LiveAlarm? Alarm, LiveIncident? Incident, bool IsResting) now,
        IReadOnlyList<AlarmEvent> ends,
        bool isPosted,
        LiveState? state = null
    )
    {
        if (!isPosted && _reported.GetValueOrDefault(level) == now)
        {
            return;
        }

        _reported[level] = now;
        var source = _due.SourceOf(level, state?.Device ?? (now.Alarm is null ? null : level), state?.Place);
        _due.AddChange(
            level,
            new(source, now.Alarm is null ? null : WithAnswers(now.Alarm))
            {
                Incident = now.Incident,
                IsResting = now.IsResting,
                Ends = ends,
                IsCovered = state?.Covered == true,
            }
        );
    }

    // People can also answer a cause that is not the first one.
    private static string? IdOf(LiveAlarm alarm) => alarm.Causes.Select(AlarmPeriod.IdOf).OfType<string>().FirstOrDefault();

    private LiveAlarm WithAnswers(LiveAlarm alarm)
    {
        var classes = terms.Classes.Count > 0 ? terms.AllClasses : _outputs.Classes;
        return IdOf(alarm) is { } id ? alarm with { Id = id, Classes = classes.Count > 0 ? classes : null } : alarm;
    }

    private LiveQuestion WithAnswers(LiveQuestion question) =>
        terms.Classes.Count > 0 ? question with { Classes = terms.AllClasses } : question;

    // A question is hidden during a pause. It is also hidden during an alarm, because people would confuse its answers with the alarm's.
    private static OpenQuestion? ShownQuestion(WatchedDevice device) =>
        device.IsPaused || device.HasBehaviourAlarm ? null : device.Question;

    private void PostQuestion(WatchedDevice device, string name)
    {
        var shown = ShownQuestion(device);
        if (_questions.GetValueOrDefault(device.Level) != shown || (_hasNewClasses && shown is not null))
        {
            _questions[device.Level] = shown;
            _due.AddQuestion(
                _due.SourceOf(device.Level, name, device.Captions.Place),
                device.Level,
                shown is null ? null : WithAnswers(shown.Text)
            );
        }
    }

    // The state of 'all' has no values and no history. Values are chosen only when a message is due, because that is too slow for each
    // turn.
    private void PostState(
        string level,
        LiveState state,
        TimeSpan now,
        DateTimeOffset utc,
        WatchedDevice? device = null,
        string? kind = null
    )
    {
        if (_posted.IsDue(level, state, device?.Status.ShowsValues == true, now))
        {
            var values = device?.Status.Values;
            var shown = device?.Captions.Of([.. values?.Keys ?? [], .. state.States?.Keys ?? []]);
            var json = LivePost.Of(
                state with
                {
                    Time = utc,
                    Values = values,
                    Shown = shown,
                    Cluster = terms.IsCluster ? true : null,
                    TakesNames = true,
                }
            );
            _due.Posts.Add(
                new(level, LiveKind.State, json) { Shown = device is null ? null : EarlierOf(state, kind ?? string.Empty, utc) }
            );
        }
    }

    private static LiveEarlierState EarlierOf(LiveState state, string kind, DateTimeOffset utc) =>
        new()
        {
            Time = utc,
            Class = state.Class,
            Kind = state.Alarm ? kind : null,
            Text = state.Causes is { } causes ? string.Join("; also ", causes.Select(static cause => cause.Timeless)) : null,
            Silent = state.Silent,
            Paused = state.Paused is not null,
        };
}
