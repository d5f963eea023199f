namespace FlameEdge.Live;

/// <summary>What has happened to a cause of an alarm.</summary>
internal enum AlarmStep
{
    Began,

    /// <summary>A class, a field or a check has joined the cause, or it has become major.</summary>
    Grew,

    /// <summary>Only its words have changed.</summary>
    Reworded,

    Acknowledged,

    Ended,

    /// <summary>The incident rests for the first time.</summary>
    Rested,

    /// <summary>A limit that had ended during a rest has left its incident.</summary>
    Released,
}
