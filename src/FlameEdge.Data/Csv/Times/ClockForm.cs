namespace FlameEdge.Data.Csv.Times;

/// <summary>How a column beside a date writes the time of day.</summary>
internal enum ClockForm
{
    /// <summary>A text such as <c>13:30</c> or <c>1 PM</c>.</summary>
    Text,

    /// <summary><c>13</c> or <c>13.5</c>. Hour 24 is the next midnight.</summary>
    Hours,

    /// <summary><c>1330</c>, also without leading zeros.</summary>
    HourMinute,

    /// <summary><c>133000</c>, also without leading zeros.</summary>
    HourMinuteSecond,

    /// <summary><c>13.30</c>.</summary>
    Dotted,

    /// <summary><c>0.5625</c>, as a spreadsheet stores it.</summary>
    ShareOfDay,
}
