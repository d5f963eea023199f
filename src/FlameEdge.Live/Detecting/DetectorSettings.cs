namespace FlameEdge.Live.Detecting;

/// <summary>The settings of the checks: the rate of false alarms, and how long a cause must last.</summary>
internal sealed record DetectorSettings
{
    /// <summary>False alarms per device in seven <see cref="Day"/>s: 0.05 to 5.</summary>
    public double FalseAlarmsPerWeek { get; init; } = 1;

    /// <summary>The length of a day. Each day contributes its highest score to the limit.</summary>
    public TimeSpan Day
    {
        get;
        init
        {
            field = value;
            Hour = value / TimeSpan.HoursPerDay;
        }
    } = TimeSpan.FromDays(1);

    /// <summary>How long a score must last before it raises an alarm; a shorter one does not count for the limit either.</summary>
    public TimeSpan RaiseAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The share of a mode's windows within each value's usual range. A smaller share makes faults of noisy values less visible, and those
    /// of steady values more visible.
    /// </summary>
    public double UsualPart { get; init; } = 0.94;

    /// <summary>The part of <see cref="Day"/> that counts as an hour.</summary>
    public TimeSpan Hour { get; private init; } = TimeSpan.FromHours(1);

    /// <summary>How long a cause must be over before its check goes off; null to follow the time between windows.</summary>
    public TimeSpan? ClearAfter { get; init; }

    /// <summary>The time zone in which days and weeks repeat.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>The checks that may raise an alarm.</summary>
    public CheckSet Checks { get; init; } = CheckSet.All;

    /// <summary>True if <see cref="Check.Relation"/> also compares a device with the others of its dataset.</summary>
    public bool HasPeers { get; init; }

    /// <summary>The same settings with every check.</summary>
    public DetectorSettings WithAllChecks() => Checks == CheckSet.All ? this : this with { Checks = CheckSet.All };
}
