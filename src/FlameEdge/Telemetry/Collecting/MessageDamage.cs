namespace FlameEdge.Telemetry.Collecting;

/// <summary>What is wrong with a message apart from its fields.</summary>
internal enum MessageDamage
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>It is not in the dataset's format, or too large.</summary>
    Unreadable,

    /// <summary>It has fields, but its time is missing or cannot be read.</summary>
    Time,
}
