namespace FlameEdge.Telemetry.Collecting;

/// <summary>What has come of one device and is no row yet.</summary>
/// <param name="Name">The topic's level that names it; empty where all messages are of one device.</param>
/// <param name="Windows">Its samples.</param>
/// <param name="Latest">The last values of fields that have topics of their own.</param>
internal sealed record TelemetryDevice(string Name, WindowBuffer Windows, LatestValues Latest)
{
    /// <summary>Its name as a topic's level, as answers and learners have it.</summary>
    public string Level { get; } = DeviceName.LevelOf(Name);

    /// <summary>Lets what has come so far make no window with what comes next.</summary>
    public void Cut()
    {
        Windows.Clear();
        Latest.Clear();
    }
}
