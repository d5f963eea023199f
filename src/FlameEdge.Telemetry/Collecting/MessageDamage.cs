namespace FlameEdge.Telemetry.Collecting;

/// <summary>A defect of a message that does not concern its fields.</summary>
internal enum MessageDamage
{
    /// <summary>The message has no such defect.</summary>
    None,

    /// <summary>The message is not in the dataset's format, or is too large.</summary>
    Unreadable,

    /// <summary>The message has fields, but its time is missing or cannot be read.</summary>
    Time,
}
