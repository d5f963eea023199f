namespace FlameEdge.View.Devices;

/// <summary>A value of a device's last window.</summary>
/// <param name="Name">Its name, such as <c>vib_rms mean</c>.</param>
/// <param name="Value">The value.</param>
internal sealed record NamedValue(string Name, double Value);
