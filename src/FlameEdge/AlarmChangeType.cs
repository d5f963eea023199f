namespace FlameEdge;

/// <summary>What an <see cref="AlarmChange"/> reports.</summary>
public enum AlarmChangeType
{
    /// <summary>An alarm has begun.</summary>
    Began,

    /// <summary>An alarm has become major, or a further field, check or class has joined it.</summary>
    Changed,

    /// <summary>An alarm has ended.</summary>
    Ended,

    /// <summary>Changes of an agent are lost at this place of the stream. The text has the reason.</summary>
    Missed,

    /// <summary>An agent's journal cannot be read at present. Its changes follow when it can. The text has the reason.</summary>
    Delayed,
}
