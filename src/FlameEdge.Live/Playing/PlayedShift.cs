using System.Globalization;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Live.Running;

namespace FlameEdge.Live.Playing;

/// <summary>Answers <c>usual</c> to each alarm of a replay that began outside the known faults. It is never wrong.</summary>
/// <param name="after">The time from an alarm's beginning to its answer.</param>
/// <param name="faults">The known faults of all devices.</param>
/// <param name="rules">Says how long an alarm after a fault is not false.</param>
internal sealed class PlayedShift(TimeSpan after, IEnumerable<KnownFault> faults, ScoreRules rules)
{
    private readonly ILookup<string, KnownFault> _faults = faults
        .Concat(rules.Excused)
        .ToLookup(static fault => fault.Device, StringComparer.Ordinal);

    // The false alarms that wait for their answer, the oldest first.
    private readonly List<FalseAlarm> _waiting = [];

    // The last message of each device. A further check renews an alarm, which may then be false.
    private readonly Dictionary<string, (string Id, DateTimeOffset? Renewed)> _posts = new(StringComparer.Ordinal);

    /// <summary>The number of answers that the monitor has taken.</summary>
    public int Answers { get; private set; }

    /// <summary>When the next answer is due.</summary>
    public DateTimeOffset Due => _waiting.Count == 0 ? DateTimeOffset.MaxValue : TurnTimes.After(_waiting[0].Posted, after);

    /// <summary>Looks at a device after a turn.</summary>
    public void See(string device, DeviceSnapshot glance, DateTimeOffset now)
    {
        if (glance is not { Period: { } period, Level: { } level })
        {
            return;
        }

        var post = (period.Id, Array.Find(glance.Causes, static cause => cause.Is(CauseKind.Behaviour))?.Renewed);
        var isKnown = _posts.TryGetValue(device, out var last) && last.Id == post.Id && !(post.Renewed > (last.Renewed ?? default));
        var at = _waiting.FindLastIndex(one => one.Device == device && one.Period.Id == period.Id);
        _posts[device] = isKnown ? last : post;
        if (at >= 0)
        {
            _waiting[at] = _waiting[at] with { Period = period };
        }
        else if (!isKnown && !_faults[device].Any(fault => fault.From <= now && now - fault.To <= rules.NotFalseFor))
        {
            _waiting.Add(new(device, level, now, period));
        }
    }

    /// <summary>Gives the answers that are due, as people give them.</summary>
    public void Answer(OperatorRequests requests, DateTimeOffset now)
    {
        while (Due <= now)
        {
            var alarm = _waiting[0];
            _waiting.RemoveAt(0);
            Answers += requests.Answer(alarm.Level, $"{{\"class\":\"usual\",{About(alarm, now)}}}") is null ? 1 : 0;
        }
    }

    // The id names only a device's last alarm, and would also cover the faults in its time.
    private string About(FalseAlarm alarm, DateTimeOffset now)
    {
        var (device, _, posted, period) = alarm;
        var faults = _faults[device].Where(fault => fault.To >= period.From && fault.From <= now).ToList();
        if (faults.Count == 0 && _posts[device].Id == period.Id)
        {
            return $"\"id\":\"{period.Id}\"";
        }

        var from = faults.Exists(fault => fault.From <= posted) ? posted - rules.Window : period.From;
        var to = faults.Where(fault => fault.From > posted).Select(static fault => fault.From.AddSeconds(-1)).Append(period.To).Min();
        return string.Create(CultureInfo.InvariantCulture, $"\"from\":\"{from:O}\",\"to\":\"{(to > posted ? to : posted):O}\"");
    }

    private sealed record FalseAlarm(string Device, string Level, DateTimeOffset Posted, AlarmPeriod Period);
}
