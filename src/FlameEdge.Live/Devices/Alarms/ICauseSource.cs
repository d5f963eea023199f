namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Finds one cause of a device's alarm.</summary>
internal interface ICauseSource
{
    /// <summary>Decides whether the cause is there. <paramref name="cause"/> is the one that is on; null for none.</summary>
    Verdict Look(LiveAlarm? cause, AlarmTime time);

    /// <summary>Describes a cause that is present. Returns <paramref name="cause"/> itself if nothing has changed.</summary>
    LiveAlarm Describe(LiveAlarm? cause, AlarmTime time);

    /// <summary>Why an absent cause ends; null if the device was checked and found normal.</summary>
    LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) => null;

    /// <summary>How long a cause that ends has lasted.</summary>
    TimeSpan Lasted(LiveAlarm cause, AlarmTime time) => time.Utc - cause.Time;
}
