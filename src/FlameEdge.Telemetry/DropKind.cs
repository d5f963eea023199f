namespace FlameEdge.Telemetry;

/// <summary>The effect of a drop on its dataset.</summary>
internal enum DropKind
{
    /// <summary>A message with readings is lost, also for a monitor.</summary>
    Message,

    /// <summary>A window gives no row. A monitor still sees it.</summary>
    Window,

    /// <summary>No reading is lost: the message was not for this dataset, brought nothing new, or only lacked a value.</summary>
    Harmless,
}
