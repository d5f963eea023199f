namespace FlameEdge.Live.Devices.Anomalies;

/// <summary>The last window of a device, as its checks see it.</summary>
/// <param name="restored">The last window of an earlier run; empty for none.</param>
/// <param name="restoredScore">Its anomaly score.</param>
internal sealed class LatestWindow(float[] restored, double? restoredScore)
{
    public float[] Values { get; private set; } = restored;

    /// <summary>The last window without a sign of an alarm; empty if it is not known.</summary>
    public float[] LastNormal { get; set; } = [];

    /// <summary>The time of the last window since the agent's start; null for none.</summary>
    public DateTimeOffset? Time { get; private set; }

    /// <summary>False without a window, and while it is out of date.</summary>
    public bool IsPresent { get; private set; } = restored.Length > 0;

    /// <summary>True after a start until the first window, silence or answer. The device keeps its earlier state until then.</summary>
    public bool IsRestored { get; set; } = true;

    /// <summary>The anomaly score of an earlier run, while it is valid; otherwise null.</summary>
    public double? RestoredScore => IsRestored && IsPresent ? restoredScore : null;

    public void Take(float[] values, DateTimeOffset utc)
    {
        Values = values;
        Time = utc;
        IsPresent = true;
        IsRestored = false;
    }

    /// <summary>Marks the window as out of date.</summary>
    public void Drop() => IsPresent = false;
}
