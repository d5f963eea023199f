using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Settings;

/// <summary>Reads a monitor's keys <c>shown</c> and <c>devices</c>.</summary>
internal static class CaptionKeys
{
    private const string Field = """{ "name": "Oil", "unit": "°C" }""";
    private const string Device = """{ "name": "Press 1", "place": "Hall 2" }""";

    /// <summary>Reads <c>shown</c>; null if it is absent.</summary>
    public static Dictionary<string, ShownFieldSettings>? FieldsOf(FieldValue? value) =>
        value
            ?.Mapping(null, $$"""a mapping such as { "t1": {{Field}} }""")
            ?.Values.ToDictionary(static field => field.Key, FieldOf, StringComparer.Ordinal);

    /// <summary>Reads <c>devices</c>; null if it is absent.</summary>
    public static Dictionary<string, DeviceSettings>? DevicesOf(FieldValue? value) =>
        value
            ?.Mapping(null, $$"""a mapping such as { "p1": {{Device}} }""")
            ?.Values.ToDictionary(static device => device.Key, DeviceOf, StringComparer.Ordinal);

    private static ShownFieldSettings FieldOf(FieldValue value) =>
        value.Mapping(["name", "unit"], $"a mapping such as {Field}") is not { } fields
            ? new()
            : new() { Name = TextOf(fields.Value("name")), Unit = TextOf(fields.Value("unit"), CaptionText.LongestUnit) };

    private static DeviceSettings DeviceOf(FieldValue value) =>
        value.Mapping(["name", "place", "shown", "when"], $"a mapping such as {Device}") is not { } fields
            ? new()
            : new()
            {
                Name = TextOf(fields.Value("name")),
                Place = TextOf(fields.Value("place")),
                Shown = FieldsOf(fields.Value("shown")),
                When = MonitorKeys.RulesOf(fields.Value("when")),
            };

    private static string? TextOf(FieldValue? value, int longest = CaptionText.LongestName) =>
        value?.Quoted($"one line of 1 to {longest} characters", text => CaptionText.IsFit(text, longest));
}
