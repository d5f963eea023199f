using FlameEdge.Data;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>Finds the unit of an accelerometer's samples, and the fields with a bearing's orders.</summary>
internal static class VibrationFacts
{
    private static readonly HashSet<string> s_unitKeys = Words.Set("unit units");
    private static readonly HashSet<string> s_gyroscopes = Words.Set("gx gy gz gyr gyro gyroscope");

    /// <summary>The unit that all these fields have; null if it is not that of an acceleration, or not known.</summary>
    public static string? UnitOf(IEnumerable<(SensorSource Source, FieldTrace Field)> channels) =>
        channels.Select(static one => UnitOf(one.Source, one.Field)).Distinct(StringComparer.Ordinal).ToList() is [var only] ? only : null;

    /// <summary>The text that a field such as <c>unit</c> has in all messages; null for none.</summary>
    public static string? CommonUnit(IEnumerable<FieldTrace> traces) =>
        traces.Where(static trace => s_unitKeys.Contains(LastLevel(trace))).SelectMany(static trace => trace.Texts).Distinct().ToList()
            is [var only]
            ? only
            : null;

    /// <summary>The value of <c>bearingOrders</c>; null unless the senders have both fields.</summary>
    public static List<string>? OrdersOf(List<SensorSource> sources) =>
        OrderOf(sources, "bpfo") is { } outer && OrderOf(sources, "bpfi") is { } inner ? [outer, inner] : null;

    /// <summary>True for a field that holds the order of a race.</summary>
    public static bool IsOrder(FieldTrace field) => IsOrder(field, "bpfo") || IsOrder(field, "bpfi");

    private static string? OrderOf(List<SensorSource> sources, string name) =>
        sources.SelectMany(static source => source.Numbers).FirstOrDefault(field => IsOrder(field, name))?.Name;

    // Some sensors give these names to the heights of the lines. Those change, and are measurements.
    private static bool IsOrder(FieldTrace field, string name) =>
        field is { Samples: 0, Rises: 0, Falls: 0, Range: var (lowest, highest) }
        && LastLevel(field).Equals(name, StringComparison.OrdinalIgnoreCase)
        && BearingOrder.IsOne(lowest)
        && BearingOrder.IsOne(highest);

    private static string? UnitOf(SensorSource source, FieldTrace field) =>
        Velocity.AccelerationUnitOf(field.Description?.Unit ?? field.Unit ?? UnitInName(field.Name) ?? SharedUnit(source, field));

    private static string? SharedUnit(SensorSource source, FieldTrace field) =>
        Words.Of(field.Name).Exists(s_gyroscopes.Contains) ? null : source.Unit;

    private static string? UnitInName(string name) =>
        name.EndsWith("_g", StringComparison.Ordinal) ? "g"
        : name.EndsWith("_mg", StringComparison.Ordinal) ? "mg"
        : name.EndsWith("_ms2", StringComparison.Ordinal) ? "m/s2"
        : CaptionText.SplitHead(name)?.Unit;

    private static string LastLevel(FieldTrace field) => field.Name[(field.Name.LastIndexOf('.') + 1)..];
}
