namespace FlameEdge.Live;

/// <summary>The value that a state of a device has from a time on.</summary>
/// <param name="State">The state's field, such as <c>door</c>.</param>
/// <param name="Text">Its value; null if that is not known.</param>
internal sealed record LiveStateChange(DateTimeOffset Time, string State, string? Text);
