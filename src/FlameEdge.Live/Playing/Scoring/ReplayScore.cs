namespace FlameEdge.Live.Playing.Scoring;

/// <summary>How well the alarms for unusual behaviour fit the known faults, over all devices.</summary>
/// <param name="devices">The devices, after their last windows.</param>
internal sealed class ReplayScore(IReadOnlyList<DeviceScore> devices)
{
    private const double DaysOfWeek = 7;

    /// <summary>All faults, in the order of their starts.</summary>
    public IReadOnlyList<ScoredFault> Faults { get; } =
    [.. devices.SelectMany(static device => device.Faults()).OrderBy(static fault => fault.Fault.From)];

    /// <summary>The number of faults during which an alarm was published.</summary>
    public int Found => Faults.Count(static fault => fault.FoundAt is not null);

    /// <summary>
    /// The mean number of faults that the same alarms would find if each device's alarms were shifted by one random time.
    /// </summary>
    public double Chance => Faults.Sum(static fault => fault.Chance);

    /// <summary>The median time from a fault's start to its alarm; null if none was found.</summary>
    public TimeSpan? Delay =>
        Faults.Select(static fault => fault.FoundAt - fault.Fault.From).OfType<TimeSpan>().Order().ToList() is [_, ..] delays
            ? (delays[(delays.Count - 1) / 2] + delays[delays.Count / 2]) / 2
            : null;

    /// <summary>The number of alarms that were published outside the faults.</summary>
    public long FalseAlarms => devices.Sum(static device => device.FalseAlarms);

    /// <summary>False alarms per device and week without a fault; null if there is no such time.</summary>
    public double? FalseAlarmsPerWeek => PerWeek(FalseAlarms);

    /// <summary>The number of incidents whose unusual behaviour began outside the faults.</summary>
    public long FalseIncidents => devices.Sum(static device => device.FalseIncidents);

    /// <summary>Such incidents per device and week without a fault; null if there is no such time.</summary>
    public double? FalseIncidentsPerWeek => PerWeek(FalseIncidents);

    /// <summary>The share of the windows outside the faults that were in an alarm; null without such windows.</summary>
    public double? SoundInAlarm => ShareOf(devices.Sum(static device => device.SoundWindowsInAlarm));

    /// <summary>The share of these windows in which an alarm rested.</summary>
    public double? SoundResting => ShareOf(devices.Sum(static device => device.SoundWindowsResting));

    /// <summary>The mean average precision of the devices with faults; null without one.</summary>
    public double? Precision => devices.Average(static device => device.Precision.Value());

    /// <summary>The mean average precision that random scores would reach.</summary>
    public double? PrecisionByChance => devices.Average(static device => device.Precision.ByChance);

    private double? PerWeek(long count) =>
        devices.Sum(static device => device.SoundTime.TotalDays) is > 0 and var days ? count * DaysOfWeek / days : null;

    private double? ShareOf(long count) =>
        devices.Sum(static device => device.SoundWindows) is > 0 and var windows ? (double)count / windows : null;
}
