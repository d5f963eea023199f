namespace FlameEdge.Live;

/// <summary>A step in the life of a cause. The journal, the webhooks and a replay read these.</summary>
/// <param name="Cause">The cause after this step. For an acknowledgement it is the whole alarm.</param>
internal sealed record AlarmEvent(AlarmStep Step, LiveAlarm Cause)
{
    /// <summary>Why the cause has ended; null if the device was checked and found normal.</summary>
    public LiveAlarmEnd? End { get; init; }

    /// <summary>What a person has written with an acknowledgement.</summary>
    public LiveNote? Note { get; init; }

    /// <summary>The device's incident after this step; null if the cause belongs to none.</summary>
    public LiveIncident? Incident { get; init; }

    public static AlarmEvent Ended(LiveAlarm cause, LiveAlarmEnd? why) => new(AlarmStep.Ended, cause) { End = why };
}
