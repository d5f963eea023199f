namespace FlameEdge.Live.Detecting;

/// <summary>The results of a device's three detectors at one moment.</summary>
/// <param name="Checks">Of the <see cref="CheckDetector"/>.</param>
/// <param name="Level">Of the <see cref="Levels.LevelHold"/>.</param>
/// <param name="Rise">Of the <see cref="Points.RiseRule"/>.</param>
/// <param name="HasSpectrum">True if the values are the bands of a signal.</param>
internal readonly record struct Assessments(Assessment Checks, Assessment Level, Assessment Rise, bool HasSpectrum = false)
{
    /// <inheritdoc cref="Assessment.IsOn"/>
    public bool IsOn => Checks.IsOn || Level.IsOn || Rise.IsOn;

    /// <inheritdoc cref="Assessment.IsAnomalous"/>
    public bool IsAnomalous => Checks.IsAnomalous || Level.IsAnomalous || Rise.IsAnomalous;

    /// <summary>How long the checks have found an anomaly, or else how long a level has been held, or an amplitude has risen.</summary>
    public TimeSpan Lasted(TimeSpan now) => now - (Checks.Since ?? Level.Since ?? Rise.Since ?? now);

    /// <summary>True if a detector gives any of these reasons.</summary>
    public bool Has(ReasonCodes any) => ((Checks.Reasons | Level.Reasons | Rise.Reasons) & any) != ReasonCodes.None;
}
