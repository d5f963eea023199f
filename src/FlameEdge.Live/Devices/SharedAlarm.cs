using FlameEdge.Channels;

namespace FlameEdge.Live.Devices;

/// <summary>
/// Replaces many alarms with one if more than half of a dataset's devices, and at least three, raise the same kind within a minute.
/// </summary>
/// <remarks>States and limits are never shared, and a device with a further cause keeps its own alarm.</remarks>
internal sealed class SharedAlarm(string dataset)
{
    /// <summary>With fewer devices, each raises its own alarm.</summary>
    public const int Fewest = 3;

    private const int MaxNames = 5;
    private const int LongestName = 40;
    private static readonly TimeSpan s_together = TimeSpan.FromMinutes(1);
    private static readonly CauseKind[] s_kinds = [CauseKind.Silence, CauseKind.Class, CauseKind.Behaviour];

    private readonly HashSet<WatchedDevice> _members = [];
    private CauseKind _kind;

    /// <summary>The alarm for all devices together; null for none.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>True if the cause rests at all devices of the alarm.</summary>
    public bool IsResting => Present is not null && _members.All(device => device.Causes[_kind] is null || device.Causes.IsResting(_kind));

    /// <summary>Why the last shared alarm has ended; null if all its devices were found normal.</summary>
    public LiveAlarmEnd? LastEnd { get; private set; }

    /// <summary>True if the shared alarm replaces the device's own alarm. A class usually comes with unusual behaviour.</summary>
    public bool Covers(WatchedDevice device) =>
        Present is not null
        && device.Alarm?.Is(_kind) == true
        && !device.Causes.HoldsLimit
        && (
            device.Alarm.Others is null || (_kind == CauseKind.Class && device.Alarm.Others is [var other] && other.Is(CauseKind.Behaviour))
        );

    /// <summary>Raises, changes or ends the shared alarm from the devices' own alarms.</summary>
    public void Update(IReadOnlyCollection<WatchedDevice> devices)
    {
        var needed = Math.Max(Fewest, (devices.Count / 2) + 1);
        if (Present is { } present)
        {
            var left = MembersOf(devices, _kind);
            Present = left.Count >= needed ? Describe(left, devices.Count, present.Time) : null;
            LastEnd = Present is null ? EndOf(devices) : null;
        }

        foreach (var kind in s_kinds.Where(kind => Present is null && devices.Count(device => CauseOf(device, kind) is not null) >= needed))
        {
            // The alarms' own times are stored, so a restart finds the same alarm again.
            var members = MembersOf(devices, kind);
            var times = members.Select(static member => member.Cause.Time).Order().ToList();
            if (times.Skip(needed - 1).Where((end, first) => end - times[first] <= s_together).Take(1).ToList() is [var since])
            {
                _kind = kind;
                _members.Clear();
                Present = Describe(members, devices.Count, since);
            }
        }
    }

    /// <summary>The state message for all devices together.</summary>
    public LiveState State(DateTimeOffset since) =>
        new()
        {
            Device = LiveTopic.All,
            Silent = Present is not null && _kind == CauseKind.Silence,
            Alarm = Present is not null,
            Text = Present?.TextOf(dataset).ToString() ?? string.Empty,
            Causes = Present is null ? null : [LiveCause.Of(Present, dataset)],
            Acknowledged = Present?.Acknowledged,
            AcknowledgedBy = Present?.Acknowledged is { } at
                ? _members.FirstOrDefault(device => device.Causes[_kind]?.Acknowledged == at)?.Journal.AcknowledgedBy
                : null,
            Ended = Present is null ? LastEnd : null,
            Since = since,
        };

    // Unusual behaviour that a class explains has no common reason with that of other devices.
    private static LiveAlarm? CauseOf(WatchedDevice device, CauseKind kind) =>
        kind == CauseKind.Behaviour && device.Causes[CauseKind.Class] is not null ? null : device.Causes[kind];

    // The newest come first, so that a message names the device that has joined.
    private static List<Member> MembersOf(IEnumerable<WatchedDevice> devices, CauseKind kind) =>
        [
            .. from device in devices
            let cause = CauseOf(device, kind)
            where cause is not null
            orderby JoinedAt(cause) descending
            select new Member(device, cause),
        ];

    // A further check of the same behaviour is no news.
    private static DateTimeOffset JoinedAt(LiveAlarm cause) => cause.Is(CauseKind.Behaviour) ? cause.Time : cause.Renewed ?? cause.Time;

    private static string NamesOf(List<Member> members) =>
        AlarmWords.Some(members.ConvertAll(static member => RetainedForm.Cut(member.Device.Shown, LongestName) ?? string.Empty), MaxNames);

    private static string ClassesOf(List<Member> members)
    {
        var names = AlarmWords.Either([.. members.SelectMany(static member => member.Device.Classes.OfCause).Distinct()]);
        return members[0].Device.Classes.Resemblance is { } known ? $"look like {names}, known from {known.From}" : $"show {names}";
    }

    private LiveAlarm Describe(List<Member> members, int all, DateTimeOffset since)
    {
        _members.UnionWith(members.Select(static member => member.Device));
        var words = _kind switch
        {
            CauseKind.Silence => "are silent",
            CauseKind.Class => ClassesOf(members),
            _ => "behave unusually",
        };
        var severity = members.Exists(static member => member.Cause.Severity == AlarmWords.Major) ? AlarmWords.Major : AlarmWords.Warning;
        var newest = JoinedAt(members[0].Cause);
        var text = new CauseText($"{members.Count} of {all} devices {words}", null, $": {NamesOf(members)}");
        return LiveAlarm.Of(_kind, dataset, text, severity, since) with
        {
            Renewed = newest > since ? newest : null,
            Acknowledged = LiveAlarm.AcknowledgementOf(members.ConvertAll(static member => member.Cause)),
        };
    }

    private LiveAlarmEnd? EndOf(IReadOnlyCollection<WatchedDevice> devices)
    {
        List<Member> left =
        [
            .. from device in devices let cause = device.Causes[_kind] where cause is not null select new Member(device, cause),
        ];
        if (left.Count > 0)
        {
            return new("divided", $"the alarm goes on only at {NamesOf(left)}");
        }

        return _members.FirstOrDefault(static device => device.Causes.LastEnd is not null) switch
        {
            { Causes.LastEnd: { } end } device => end with { Text = $"{device.Shown}: {end.Text}" },
            _ => _members.IsSubsetOf(devices) ? null : LiveAlarmEnd.Removed("some of its devices are not watched any more"),
        };
    }

    private readonly record struct Member(WatchedDevice Device, LiveAlarm Cause);
}
