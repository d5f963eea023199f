using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Judges a field beside the other fields of its sender or its file.</summary>
/// <param name="names">All these fields.</param>
/// <param name="rule">The rule of the sender's product; null for none.</param>
internal sealed class SenderFields(HashSet<string> names, ProductRule? rule = null)
{
    private static readonly HashSet<string> s_battery = Words.Set("battery batt bat vbat vbatt vdd vcc newbattery");
    private static readonly HashSet<string> s_ofStorage = Words.Set("current amps power temperature temp");

    // A sender reports only the charge or the voltage of its own battery.
    private readonly bool _isStorage = names
        .Select(Words.Of)
        .Any(static words => words.Exists(s_battery.Contains) && words.Exists(s_ofStorage.Contains));

    /// <summary>The reason why a field is no measurement or counter; null if it is one. Marks the product's error codes.</summary>
    public string? WhyNot(FieldTrace field)
    {
        field.IsErrorCode = field.HasNumbers && TelemetryChecks.IsName(field.Name) && TopicPattern.Fits(rule?.Alarms ?? [], field.Name);
        var isOfBattery = Words.Of(field.Name).Exists(s_battery.Contains) || (field.Name == "voltage" && names.Contains("battery"));
        var why = FieldKinds.Declared(field, FieldKinds.WhyNot(field, isOfBattery && !_isStorage));
        return field.IsErrorCode || (why == FieldKinds.State && field.Description?.Faults is [_, ..]) ? FieldKinds.State
            : why is null or FieldKinds.State or FieldKinds.Hex or FieldKinds.Unread ? rule?.WhyNot(field.Name, names) ?? why
            : why;
    }
}
