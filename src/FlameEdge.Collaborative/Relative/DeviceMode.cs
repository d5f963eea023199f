namespace FlameEdge.Collaborative.Relative;

/// <summary>The usual windows of one operating mode, such as idling, with their scale.</summary>
internal sealed class DeviceMode(IReadOnlyList<float[]> windows)
{
    /// <summary>Fewer windows are no mode.</summary>
    public const int FewestWindows = 5;

    /// <summary>The windows, oldest first.</summary>
    public IReadOnlyList<float[]> Windows => windows;

    public OwnScale Scale => field ??= new(windows);
}
