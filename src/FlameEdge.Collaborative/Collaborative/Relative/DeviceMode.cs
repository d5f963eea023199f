using FlameEdge.Telemetry.Modes;

namespace FlameEdge.Collaborative.Relative;

/// <summary>The usual windows of one operating mode, such as idling, with their scale.</summary>
internal sealed class DeviceMode(IReadOnlyList<float[]> windows)
{
    /// <summary>Fewer windows are no mode.</summary>
    public const int FewestWindows = 5;

    private const int MaxModes = 4;

    /// <summary>The windows, oldest first.</summary>
    public IReadOnlyList<float[]> Windows => windows;

    public OwnScale Scale => field ??= new(windows);

    /// <summary>Splits windows into one to four modes, in the order of their first windows.</summary>
    public static List<DeviceMode> Split(IReadOnlyList<float[]> all) =>
        [
            .. from mode in ModeFinder.Find(all, all[0].Length, MaxModes, FewestWindows)
            orderby mode.Rows.Min()
            select new DeviceMode([.. mode.Rows.Order().Select(row => all[row])]),
        ];
}
