namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Stops the generated parser at the limit of metrics. Otherwise two bytes of a message could cost a hundred.</summary>
internal sealed partial class WireMetric
{
    /// <summary>How many more metrics this thread may make.</summary>
    [field: ThreadStatic]
    public static int Room { get; set; }

    partial void OnConstruction() => Room = Room > 0 ? Room - 1 : throw new InvalidDataException("The message has too many metrics.");
}
