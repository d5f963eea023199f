namespace FlameEdge.Telemetry;

/// <summary>A time as it appears in a message. <see cref="TimeUnits"/> converts it to seconds.</summary>
internal readonly record struct ReadingTime(double Value, ReadingTime.Kinds Kind)
{
    /// <summary>The unit and origin of the value.</summary>
    public enum Kinds
    {
        /// <summary>Seconds since 1970.</summary>
        Seconds,

        /// <summary>The message does not name the unit.</summary>
        Number,

        /// <summary>Seconds from the moment of sending. They only order the readings of one message.</summary>
        Relative,
    }
}
