using FlameEdge.Channels;
using FlameEdge.Live.Questions;

namespace FlameEdge.Live.Devices;

/// <summary>What is to be posted of a dataset's devices: each message when what stands at the broker no longer holds. Not thread-safe.</summary>
/// <param name="terms">What is watched.</param>
/// <param name="begun">When watching began.</param>
internal sealed class DevicePosts(MonitorTerms terms, DateTimeOffset begun)
{
    private readonly Dictionary<string, LiveAlarm?> alarms = new(StringComparer.Ordinal);
    private readonly Dictionary<string, OpenQuestion?> questions = new(StringComparer.Ordinal);
    private readonly List<LivePost> due = [];
    private readonly PostedStates posted = new(terms.IsMetered);
    private readonly SharedAlarm shared = new(terms.Dataset);
    private ModelOutputs outputs = new(terms.Classes);
    private LiveAlarm? postedShared;
    private DateTimeOffset sharedSince = begun;
    private bool isSharedAnnounced;
    private bool isSharedPosted;

    /// <summary>What may stand at the broker of a device.</summary>
    public static IReadOnlyList<LiveKind> RetainedKinds(bool isAnnounced) => isAnnounced ? [LiveKind.State, LiveKind.Alarm, LiveKind.Question, LiveKind.Discovery] : [LiveKind.State, LiveKind.Alarm, LiveKind.Question];

    /// <summary>Makes the message that announces a device, of its level, its name and what a model gives; null where none is wanted.</summary>
    public Func<string, string, ModelOutputs, byte[]>? Announcement { get; init; }

    /// <summary>Why the dataset as a whole is not seen; null while it is.</summary>
    public string? Impairment { get; set; }

    /// <summary>Goes on with a device of an earlier run.</summary>
    /// <param name="device">The device.</param>
    /// <param name="wasAnnounced">Whether it stands announced at the broker.</param>
    public void Restore(WatchedDevice device, bool wasAnnounced)
    {
        Announce(device);
        if (wasAnnounced && !terms.IsAnnounced)
        {
            due.Add(new(device.Level, LiveKind.Discovery, null));
        }

        if (device.Alarm is null)
        {
            // A kill may have come between the end of an alarm and its message.
            due.Add(new(device.Level, LiveKind.Alarm, null));
        }

        if (ShownQuestion(device) is null)
        {
            due.Add(new(device.Level, LiveKind.Question, null));
        }
    }

    /// <summary>Takes the alarm of all devices down, which an earlier run may have posted.</summary>
    public void ClearShared() => due.Add(new(LiveTopic.All, LiveKind.Alarm, null));

    /// <summary>Announces a device.</summary>
    public void Announce(WatchedDevice device)
    {
        if (Announcement is not null)
        {
            due.Add(new(device.Level, LiveKind.Discovery, Announcement(device.Level, device.Shown, outputs)));
        }
    }

    /// <summary>Takes what the model in use gives; true where that is something else than before.</summary>
    public bool Learn(ModelOutputs known)
    {
        var areOthers = !known.IsSame(outputs);
        outputs = known;
        return areOthers;
    }

    /// <summary>Announces all devices again.</summary>
    public void AnnounceAgain(IEnumerable<WatchedDevice> devices)
    {
        due.RemoveAll(static post => post is { Kind: LiveKind.Discovery, Payload: not null });
        foreach (var device in devices)
        {
            Announce(device);
        }

        isSharedAnnounced = false;
    }

    /// <summary>Takes down everything of a device.</summary>
    public void Forget(string level)
    {
        alarms.Remove(level);
        questions.Remove(level);
        posted.Forget(level);
        due.AddRange(RetainedKinds(terms.IsAnnounced).Select(kind => new LivePost(level, kind, null)));
    }

    /// <summary>Takes down what stands of all devices together where too few are left.</summary>
    public void ForgetShared(int devicesLeft)
    {
        if (devicesLeft < SharedAlarm.Fewest && isSharedPosted)
        {
            isSharedPosted = false;
            posted.Forget(LiveTopic.All);
            due.AddRange(RetainedKinds(terms.IsAnnounced).Select(static kind => new LivePost(LiveTopic.All, kind, null)));
        }
    }

    /// <summary>Compares what the devices show with what was posted.</summary>
    public void Update(IReadOnlyCollection<WatchedDevice> devices, TimeSpan now, DateTimeOffset utc)
    {
        Share(devices, now, utc);
        foreach (var device in devices)
        {
            PostAlarm(device);
            PostQuestion(device);
            PostState(device.Level, device.State(now, utc), now, utc, device.Alarm?.Kind ?? string.Empty);
        }
    }

    /// <summary>The messages in order; then they count as posted.</summary>
    public IReadOnlyList<LivePost> TakeDue()
    {
        LivePost[] taken = [.. due];
        due.Clear();
        return taken;
    }

    private void Share(IReadOnlyCollection<WatchedDevice> devices, TimeSpan now, DateTimeOffset utc)
    {
        if (!terms.HasDevices)
        {
            return;
        }

        shared.Update(devices, utc);
        if (shared.Present != postedShared)
        {
            (postedShared, sharedSince) = (shared.Present, utc);
            due.Add(new(LiveTopic.All, LiveKind.Alarm, shared.Present is { } alarm ? LivePost.Of(alarm) : null));
        }

        if (devices.Count >= SharedAlarm.Fewest)
        {
            isSharedPosted = true;
            PostState(LiveTopic.All, shared.State(sharedSince), now, utc);
            if (Announcement is not null && !isSharedAnnounced)
            {
                isSharedAnnounced = true;
                due.Add(new(LiveTopic.All, LiveKind.Discovery, Announcement(LiveTopic.All, LiveTopic.All, outputs)));
            }
        }
    }

    private void PostAlarm(WatchedDevice device)
    {
        var shown = shared.Covers(device) ? null : device.Alarm;
        if (alarms.GetValueOrDefault(device.Level) != shown)
        {
            alarms[device.Level] = shown;
            due.Add(new(device.Level, LiveKind.Alarm, shown is null ? null : LivePost.Of(WithAnswers(shown))));
        }
    }

    private LiveAlarm WithAnswers(LiveAlarm alarm)
    {
        var classes = terms.Classes.Count > 0 ? terms.Classes : outputs.Classes;
        return AlarmPeriod.IdOf(alarm) is { } id ? alarm with { Id = id, Classes = classes.Count > 0 ? classes : null } : alarm;
    }

    // A question waits during a pause. It also waits during an alarm, because people would take its answers for the alarm's.
    private static OpenQuestion? ShownQuestion(WatchedDevice device) =>
        device.IsPaused || device.HasBehaviourAlarm ? null : device.Question;

    private void PostQuestion(WatchedDevice device)
    {
        var shown = ShownQuestion(device);
        if (questions.GetValueOrDefault(device.Level) != shown)
        {
            questions[device.Level] = shown;
            due.Add(new(device.Level, LiveKind.Question, shown is null ? null : LivePost.Of(shown.Text)));
        }
    }

    // All devices together have no history, and no kind.
    private void PostState(string level, LiveState state, TimeSpan now, DateTimeOffset utc, string? kind = null)
    {
        if (posted.IsDue(level, state, now))
        {
            due.Add(new(level, LiveKind.State, LivePost.Of(state with { Time = utc })) { Shown = kind is null ? null : EarlierOf(state, kind, utc) });
        }
    }

    private static LiveEarlierState EarlierOf(LiveState state, string kind, DateTimeOffset utc) => new()
    {
        Time = utc,
        Class = state.Class,
        Kind = state.Alarm ? kind : null,
        Text = state.Alarm ? state.Text : null,
        Silent = state.Silent,
        Paused = state.Paused is not null,
    };
}
