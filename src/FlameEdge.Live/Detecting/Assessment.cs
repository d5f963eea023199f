namespace FlameEdge.Live.Detecting;

/// <summary>The result of one detector. Each tick reads it, so it has codes instead of texts, and allocates nothing.</summary>
/// <param name="Since">When the anomaly began, on the clock of <c>raiseAfter</c>; null unless <see cref="IsOn"/>.</param>
internal readonly record struct Assessment(Severity Severity, TimeSpan? Since, ReasonCodes Reasons)
{
    /// <summary>True from <c>raiseAfter</c> after an anomaly began until <c>clearAfter</c> after it ended.</summary>
    public bool IsOn => Severity is Severity.Alarm or Severity.Clearing;

    /// <summary>True if the last window shows an anomaly.</summary>
    public bool IsAnomalous => Severity is Severity.Alarm or Severity.Pending;
}
