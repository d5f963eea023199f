using System.Buffers;

namespace FlameEdge.Telemetry;

/// <summary>Tells units from other words in the names of fields.</summary>
internal static class KnownUnits
{
    private static readonly SearchValues<char> s_signs = SearchValues.Create("%°²³µ℃Ω");

    private static readonly HashSet<string> s_symbols = new(
        (
            "C F K V mV kV A mA kA W mW kW MW VA kVA var kvar Wh kWh MWh Hz kHz rpm Pa hPa kPa MPa bar mbar psi N kN Nm g kg t m mm cm km "
            + "um l L ml s ms min h ppm ppb lx lux dB dBm degC degF deg pct gpm lpm NTU"
        ).Split(' '),
        StringComparer.Ordinal
    );

    // One letter is more often a phase or an axis, as in current_A. Only a temperature's letter is sure.
    private static readonly Dictionary<string, string> s_endings = new(StringComparer.OrdinalIgnoreCase)
    {
        ["degC"] = "°C",
        ["celsius"] = "°C",
        ["degF"] = "°F",
        ["fahrenheit"] = "°F",
        ["pct"] = "%",
        ["percent"] = "%",
        ["km_h"] = "km/h",
        ["m_s"] = "m/s",
        ["mm_s"] = "mm/s",
        ["l_min"] = "l/min",
        ["m3_h"] = "m³/h",
    };

    /// <summary>
    /// True for a unit in the brackets of a column head. Other brackets hold a place or a remark, as in <c>Oil (left)</c>.
    /// </summary>
    public static bool IsOne(string text) =>
        s_symbols.Contains(text)
        || text.AsSpan().ContainsAny(s_signs)
        || (text.Split('/') is [var above, var below] && (s_symbols.Contains(above) || s_symbols.Contains(below)));

    /// <summary>The unit at the end of a name such as <c>power_kW</c> or <c>temperature_C</c>; null for none.</summary>
    public static string? AtEndOf(string name) =>
        s_endings.FirstOrDefault(ending => name.EndsWith($"_{ending.Key}", StringComparison.OrdinalIgnoreCase)).Value
        ?? name.Split('_') switch
        {
            [_, .., ("C" or "F") and var letter] when name.Contains("temp", StringComparison.OrdinalIgnoreCase) => $"°{letter}",
            [_, .., { Length: > 1 } and not "min" and var last] when s_symbols.Contains(last) => last,
            _ => null,
        };
}
