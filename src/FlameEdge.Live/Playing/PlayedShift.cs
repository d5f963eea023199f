using System.Globalization;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Live.Running;

namespace FlameEdge.Live.Playing;

/// <summary>The people of a replay. They answer <c>usual</c> to each alarm that began outside the known faults, and are never wrong.</summary>
/// <param name="after">The time from an alarm's beginning to its answer.</param>
/// <param name="faults">The known faults of all devices.</param>
/// <param name="rules">Says how long an alarm after a fault is not false.</param>
internal sealed class PlayedShift(TimeSpan after, IEnumerable<KnownFault> faults, ScoreRules rules)
{
    private readonly ILookup<string, KnownFault> _faults = faults
        .Concat(rules.Excused)
        .ToLookup(static fault => fault.Device, StringComparer.Ordinal);

    // The false alarms that wait for their answer, the oldest first.
    private readonly List<(string Device, string Level, DateTimeOffset Due, AlarmPeriod Period)> _waiting = [];
    private readonly Dictionary<string, string> _lastIds = new(StringComparer.Ordinal);

    /// <summary>The number of answers that the monitor has taken.</summary>
    public int Answers { get; private set; }

    /// <summary>When the next answer is due.</summary>
    public DateTimeOffset Due => _waiting.Count == 0 ? DateTimeOffset.MaxValue : _waiting[0].Due;

    /// <summary>Looks at a device after a turn.</summary>
    public void See(string device, DeviceSnapshot glance, DateTimeOffset now)
    {
        if (glance is not { Period: { } period, Level: { } level })
        {
            return;
        }

        if (_lastIds.GetValueOrDefault(device) != period.Id)
        {
            _lastIds[device] = period.Id;
            if (!_faults[device].Any(fault => fault.From <= now && now - fault.To <= rules.NotFalseFor))
            {
                _waiting.Add((device, level, TurnTimes.After(now, after), period));
            }
        }
        else if (_waiting.FindLastIndex(one => one.Device == device && one.Period.Id == period.Id) is >= 0 and var at)
        {
            _waiting[at] = _waiting[at] with { Period = period };
        }
    }

    /// <summary>Gives the answers that are due, as people give them.</summary>
    public void Answer(OperatorRequests requests, DateTimeOffset now)
    {
        while (Due <= now)
        {
            var (device, level, _, period) = _waiting[0];
            _waiting.RemoveAt(0);

            // The id names only a device's last alarm, and would also cover a fault that has begun since.
            var fault = _faults[device]
                .Where(one => one.From > period.From && one.From <= now)
                .Min(static one => (DateTimeOffset?)one.From);
            var to = fault <= period.To ? fault.Value.AddSeconds(-1) : period.To;
            var about =
                fault is null && _lastIds[device] == period.Id
                    ? $"\"id\":\"{period.Id}\""
                    : string.Create(CultureInfo.InvariantCulture, $"\"from\":\"{period.From:O}\",\"to\":\"{to:O}\"");
            Answers += requests.Answer(level, $"{{\"class\":\"usual\",{about}}}") is null ? 1 : 0;
        }
    }
}
