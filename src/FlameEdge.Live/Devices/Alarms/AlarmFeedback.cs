namespace FlameEdge.Live.Devices.Alarms;

/// <summary>People's feedback on the present anomaly.</summary>
internal enum AlarmFeedback
{
    None,

    /// <summary>The anomaly is like one that people have called a false alarm.</summary>
    FalseAlarm,

    /// <summary>People have acknowledged the alarm.</summary>
    Acknowledged,

    /// <summary>People have confirmed this alarm as a fault, or an earlier one of its series.</summary>
    Fault,
}
