namespace FlameEdge.Live.Detecting;

/// <summary>The ways in which a device can be unusual.</summary>
internal enum Check
{
    /// <summary>A value that usually varies does not change.</summary>
    Stuck,

    /// <summary>A value does not fit the other values.</summary>
    Relation,

    /// <summary>A value is beyond what it reaches on most days.</summary>
    Record,

    /// <summary>A value changes faster than on most days.</summary>
    Jump,

    /// <summary>A value is unusual for the time of day.</summary>
    Clock,

    /// <summary>A value is unusual for the day of the week.</summary>
    Week,

    /// <summary>A value has moved in one direction for weeks.</summary>
    Drift,

    /// <summary>One window is very far from what the other values predict. People know it as a part of <see cref="Relation"/>.</summary>
    Far,

    /// <summary>A window is far from all operating modes.</summary>
    Range,
}
