using FlameEdge.Channels;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Devices.Incidents;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Devices;

/// <summary>Executes people's commands for devices. Not thread-safe.</summary>
/// <param name="posts">The devices' retained messages.</param>
internal sealed class DeviceCommands(WatchedDevices devices, DevicePosts posts, MonitorRules terms)
{
    /// <summary>Clients stop asking when they receive this reason.</summary>
    public const string HistoryIsOff = "the gateway's policy does not allow 'history'; only its owner can change that";

    private const int MaxHistoryRequests = 16;
    private const string Usage =
        "write pause 8h, resume, acknowledge, repaired, note TEXT, name TEXT, place TEXT, undo, unlearn ID, test, forget, "
        + "limit FIELD above 80, field FIELD unit TEXT, field FIELD name TEXT, successor DEVICE, bearing speed 1480, "
        + "bearing orders 3.58 5.42, spectrum a1, history 8h a1 or journal 7d a1";

    /// <summary>The pending requests for a device's history.</summary>
    public RequestQueue<HistoryRequest> HistoryRequests { get; } = new(MaxHistoryRequests);

    /// <summary>Executes a command. Returns null, or the reason why it is rejected.</summary>
    /// <param name="level">The device's topic level, or <c>all</c>.</param>
    /// <param name="by">The name of the sender; null for none.</param>
    /// <param name="sent">The earliest time at which a command that has waited may have been sent; null for a fresh one.</param>
    public string? Do(string level, string text, string? by, DateTimeOffset? sent, TimeSpan now, DateTimeOffset utc)
    {
        var meant = devices.MeantBy(level);
        var words = CommandText.WordsOf(text);
        if (meant.Count == 0 && !(level == LiveTopic.All && words is ["acknowledge" or "note", ..]))
        {
            return devices.Unknown(level);
        }

        if (words is ["history", .. var rest])
        {
            return AskForHistory(meant, HistoryRequest.Read(meant[0].Level, rest));
        }

        if (words is ["spectrum", .. var mark])
        {
            return terms.Vibration is null
                ? BearingCommand.NoSignal
                : AskForHistory(meant, HistoryRequest.OfSpectrum(meant[0].Level, mark));
        }

        var incident = words is ["repaired", var first, ..] && Incident.IsId(first) ? first : null;
        var written = CommandText.RestOf(text)[(incident?.Length ?? 0)..].TrimStart();
        var note = written.Length > 0 ? new LiveNote(written, utc) { By = by } : null;
        var why = words switch
        {
            _ when devices.Journal.IsFull => "the agent has not stored the earlier commands yet; send it again in a moment",
            ["acknowledge" or "repaired" or "note", ..] when written.Length > LiveNote.LongestText =>
                $"a note has at most {LiveNote.LongestText} characters; shorten it, or send several",
            ["acknowledge" or "repaired", ..] when sent is { } time && HasNewCause(level, meant, time) => TooLate(level, meant, note),
            ["acknowledge", ..] => Acknowledge(level, meant, note, utc),
            ["repaired", ..] => Repair(level, meant, incident, note, now, utc),
            ["note", ..] when note is not null => Note(level, meant, note),
            ["pause", var length] when Durations.TryParse(length, out var pause) => ForEach(meant, device =>
                Pause(device, pause, now, utc)
            ),
            ["pause", var length, "covered"] when Durations.TryParse(length, out var pause) => meant.FindAll(posts.Covers)
                is [_, ..] covered
                ? ForEach(covered, device => Pause(device, pause, now, utc))
                : "there is no alarm that replaces those of single devices",
            ["resume"] => ForEach(meant, device => Resume(device, now)),
            ["test"] => ForEach(meant, device => Test(device, now)),
            ["limit", .. var limit] => Limit(level, meant, limit),
            ["bearing", .. var facts] => BearingCommand.Do(facts, meant.ConvertAll(static device => device.Bearing)),
            ["name", ..] => Rename(level, meant[0], CommandText.RestOf(text)),
            ["place", ..] => Describe(meant, CaptionCommand.Place(CommandText.RestOf(text), CaptionsOf(meant))),
            ["field", .. var field] => Describe(meant, CaptionCommand.Field(field, terms.Described.Names, CaptionsOf(meant))),
            ["successor", _, ..] => HandOver(level, meant[0], CommandText.RestOf(text), now, utc),
            ["unlearn", var id] => Unlearn(meant, id, utc),
            ["forget"] => Forget(meant),
            _ => Usage,
        };
        return why ?? ForEach(meant, devices.Note);
    }

    private static string? ForEach(List<WatchedDevice> meant, Action<WatchedDevice> act)
    {
        meant.ForEach(act);
        return null;
    }

    private static void Pause(WatchedDevice device, TimeSpan length, TimeSpan now, DateTimeOffset utc)
    {
        device.PausedUntil = now + length;
        device.Journal.Pause(TimeWords.Of(length), utc + length);
    }

    private static void Test(WatchedDevice device, TimeSpan now)
    {
        device.Test(now);
        device.Journal.SignTest();
    }

    private static string? Unlearn(List<WatchedDevice> meant, string id, DateTimeOffset utc)
    {
        if (meant.Find(device => device.Lessons.Unlearn(id, utc)) is not { } found)
        {
            return $"no false alarm {ReceivedText.Quote(id)} is remembered; the device's history lists the ids under 'falseAlarms'";
        }

        found.Status.Answer = new("usual", 0, utc) { Undone = true };
        return null;
    }

    private static void Resume(WatchedDevice device, TimeSpan now)
    {
        if (device.IsPaused)
        {
            device.Journal.Resume();
        }

        device.Resume(now);
    }

    private DeviceJournal JournalOf(string level, List<WatchedDevice> meant) =>
        level == LiveTopic.All ? posts.Impaired.Journal : meant[0].Journal;

    // A further check of unusual behaviour needs no new acknowledgement.
    private bool HasNewCause(string level, List<WatchedDevice> meant, DateTimeOffset since) =>
        meant
            .Select(static device => device.Causes.OfIncident)
            .Append(level == LiveTopic.All ? posts.Impaired.AddTo(alarm: null) : null)
            .SelectMany(static alarm => alarm?.Causes ?? [])
            .Any(cause => cause.Time > since || (cause.Renewed > since && !cause.Is(CauseKind.Behaviour)));

    private string TooLate(string level, List<WatchedDevice> meant, LiveNote? note)
    {
        if (note is not null)
        {
            Note(level, meant, note);
            meant.ForEach(devices.Note);
        }

        return "the alarm has begun or grown while this command may have waited; look at it, and send the command again in a minute";
    }

    private string? Acknowledge(string level, List<WatchedDevice> meant, LiveNote? note, DateTimeOffset utc)
    {
        var hasAlarm = level == LiveTopic.All && posts.Impaired.Acknowledge(note, utc);
        foreach (var device in meant)
        {
            hasAlarm |= device.Acknowledge(note, utc);
        }

        if (hasAlarm && level == LiveTopic.All && note is not null)
        {
            posts.Impaired.Journal.LastNote = note;
        }

        // The alarm may have ended while the person wrote, and the text must not be lost.
        return hasAlarm ? null
            : note is null ? "there is no alarm to acknowledge"
            : Note(level, meant, note);
    }

    private string? Repair(string level, List<WatchedDevice> meant, string? incident, LiveNote? note, TimeSpan now, DateTimeOffset utc)
    {
        var broken = meant.FindAll(static device => device.Causes.Incident is { IsOpen: true });
        if (incident is not null && broken.Count > 0)
        {
            broken.RemoveAll(device => device.Causes.Incident?.Id != incident);
            if (broken.Count == 0)
            {
                return "that incident is closed, and another one is open; look at it first";
            }
        }

        foreach (var device in broken)
        {
            device.Journal.Repair(note);
            device.Sources.Repair(new(now, device.Clock.Seen(now), utc));
        }

        return broken.Count > 0 ? null
            : note is null ? "there is no open incident"
            : Note(level, meant, note);
    }

    private string? Note(string level, List<WatchedDevice> meant, LiveNote note)
    {
        JournalOf(level, meant).Note(note);
        return null;
    }

    private string? Limit(string level, List<WatchedDevice> meant, string[] words)
    {
        if (LimitCommand.Do(words, [.. terms.Fields, .. terms.Velocities], meant.ConvertAll(static device => device.Limits)) is { } why)
        {
            return why;
        }

        devices.HasLimits = true;
        JournalOf(level, meant).Limit(string.Join(' ', words));
        return null;
    }

    private string? Rename(string level, WatchedDevice device, string name)
    {
        var why = name switch
        {
            _ when level == LiveTopic.All && terms.HasDevices => "give a name to one device, not to all",
            _ when CaptionCommand.Problem(name, CaptionText.LongestName) is { } problem => problem,
            _ when name == LiveTopic.All || devices.All.Any(other => other != device && (other.Shown == name || other.Name == name)) =>
                "this name is in use; choose another one",
            _ => null,
        };
        if (why is null)
        {
            device.Rename(shown => shown.Given = name.Length == 0 ? null : name);
            posts.Announce(device);
        }

        return why;
    }

    private static List<DeviceCaptions> CaptionsOf(List<WatchedDevice> meant) => meant.ConvertAll(static device => device.Captions);

    private string? Describe(List<WatchedDevice> meant, string? why) => why ?? ForEach(meant, posts.Announce);

    private string? HandOver(string level, WatchedDevice old, string name, TimeSpan now, DateTimeOffset utc)
    {
        if (level == LiveTopic.All)
        {
            return "send this to the device that was replaced, not to all";
        }

        if ((devices.Named(name) ?? devices.At(name) ?? devices.All.FirstOrDefault(other => other.Shown == name)) is not { } successor)
        {
            return devices.Unknown(name);
        }

        // The successor loses its own history, so a mix-up of the two must not pass.
        if (successor == old || successor.Clock.Age(now) >= old.Clock.Age(now) || successor.Silence.Lasted(now) >= old.Silence.Lasted(now))
        {
            return $"{successor.Shown} must be newer than {old.Shown}, and must have sent after it; send this to the replaced device";
        }

        devices.HandOver(old, successor, now, utc);
        return null;
    }

    private string? Forget(List<WatchedDevice> meant)
    {
        meant.ForEach(device => devices.Forget(device, "a person has removed the device"));
        posts.ForgetShared(devices.All.Count);
        return null;
    }

    private string? AskForHistory(List<WatchedDevice> meant, HistoryRequest? asked) =>
        asked switch
        {
            _ when !terms.SendsHistory => HistoryIsOff,
            null => Usage,
            _ when meant.Count > 1 => "ask one device for its history, not all",
            var request => HistoryRequests.TryAddOnce(request)
                ? null
                : $"{MaxHistoryRequests} others wait for a history; ask again in a moment",
        };
}
