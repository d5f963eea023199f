namespace FlameEdge.Live.Devices;

/// <summary>
/// The alarm for a dataset that the agent cannot see as a whole. It is not stored, because each run detects the cause again.
/// </summary>
/// <param name="dataset">The telemetry dataset.</param>
internal sealed class ImpairmentAlarm(string dataset)
{
    // Released tools and dashboards know this kind, and it means the same to people: values are missing.
    private const string Kind = "silent";

    // Even with six bytes for each character, the text fits a retained message.
    private const int LongestText = 400;

    private string? _why;
    private DateTimeOffset _since;

    /// <summary>True while there is an alarm.</summary>
    public bool IsOn => _why is not null;

    /// <summary>Sets the present cause; null for none. A changed text does not start a new alarm.</summary>
    public void Update(string? why, DateTimeOffset utc)
    {
        if (!IsOn)
        {
            _since = utc;
        }

        _why = why?[..Math.Min(why.Length, LongestText)];
    }

    /// <summary>The alarm to publish under <c>all</c>. If an alarm exists already, the cause is appended to its text.</summary>
    public LiveAlarm? AddTo(LiveAlarm? alarm) =>
        (_why, alarm) switch
        {
            (null, _) => alarm,
            (_, null or { Kind: "test" }) => new($"{dataset}: {_why}", AlarmWords.Major, _since, Kind, []),
            _ => alarm with
            {
                Text = $"{alarm.Text}; {_why}",
                Severity = AlarmWords.Major,
                Renewed = _since > (alarm.Renewed ?? alarm.Time) ? _since : alarm.Renewed,
            },
        };

    /// <summary>The state to publish under <c>all</c>.</summary>
    public LiveState AddTo(LiveState state) =>
        _why is null ? state
        : state.Alarm ? state with { Text = $"{state.Text}; {_why}" }
        : state with { Alarm = true, Text = _why, Since = _since };
}
