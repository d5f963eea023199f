namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The evidence that the problem behind an alarm is over.</summary>
internal enum Recovery
{
    /// <summary>The machine has not been normal for long enough in the alarm's mode.</summary>
    None,

    /// <summary>No present window was checked for the alarm's first reason.</summary>
    Unchecked,

    /// <summary>The machine has been normal for long enough in the alarm's mode.</summary>
    Normal,

    /// <summary>The alarm's mode has not come back for days.</summary>
    Overdue,

    /// <summary>The alarm's value or check is not watched any more.</summary>
    Removed,

    /// <summary>The baseline learns the new level, because it has lasted for <c>acceptAfter</c>.</summary>
    Learned,
}
