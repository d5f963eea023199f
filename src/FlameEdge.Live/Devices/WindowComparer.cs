using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Compares windows with the modes of one device, each at its operating point. It changes nothing.</summary>
internal sealed class WindowComparer(JudgedWindows windows, UsualBehaviour usual)
{
    /// <summary>The device's modes with a range for each value of a window.</summary>
    public OperatingMode[] ShownModes => windows.Shown(usual.Save().Modes);

    /// <inheritdoc cref="UsualBehaviour.IsBeyond"/>
    public bool IsBeyond(float[] features) => usual.IsBeyond(Whole(windows.Of(features)));

    /// <summary>True if a window differs from the machine's commonest ones only by its operating point.</summary>
    public bool IsExplained(float[] features) => !windows.IsCommonest(features) && !IsBeyond(features) && !windows.HasRisen(features);

    /// <summary>A window without what the operating point or a tilt can change.</summary>
    public float[] Comparable(float[] features) =>
        windows.IsCommonest(features) ? windows.Values.Widen(windows.Values.Narrow(features)) : [];

    /// <summary>The rows that are of the same operating point as the last window.</summary>
    public HistoryRow[] AtThisPoint(IEnumerable<HistoryRow> rows) => [.. rows.Where(row => windows.IsLike(windows.Whole, row.Values))];

    /// <inheritdoc cref="UsualBehaviour.IsLike"/>
    public bool IsLike(float[] fault, float[] window) =>
        windows.IsLike(fault, window) && usual.IsLike(windows.Of(fault), windows.Of(window));

    /// <summary>The usual range of each value, in the mode of the last window.</summary>
    /// <remarks>None on the first day, before <see cref="UsualBehaviour.FewestForRange"/> windows are learned.</remarks>
    public IReadOnlyList<UsualRange> Ranges(float[] judged)
    {
        var back = windows.Back;
        return
        [
            .. from range in RangesOf(judged)
            let value = range.Value
            select new UsualRange(
                windows.Values.PlaceOf(value),
                back(value, range.Is),
                back(value, range.Low),
                back(value, range.High),
                range.Limit
            ),
        ];
    }

    /// <summary>The windows that the checks see, as they see them.</summary>
    public IEnumerable<float[]> Seen(IEnumerable<float[]> all) =>
        all.Select(windows.Of).Where(static window => window.AsSpan().ContainsAnyExcept(float.NaN));

    /// <summary>The ranges as the checks know them.</summary>
    public IReadOnlyList<UsualRange> RangesOf(float[] window) =>
        usual.Limit is null && usual.Windows < UsualBehaviour.FewestForRange ? [] : usual.Ranges(window);

    /// <summary>A window with all values of the modes. Without a model the last ones are missing.</summary>
    public float[] Whole(float[] shown)
    {
        var missing = usual.ValueCount - shown.Length;
        return missing <= 0 ? shown : [.. shown, .. Enumerable.Repeat(float.NaN, missing)];
    }
}
