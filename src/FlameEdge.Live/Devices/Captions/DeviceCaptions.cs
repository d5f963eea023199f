using FlameEdge.Data;
using FlameEdge.Live.Settings;
using FlameEdge.Topology;

namespace FlameEdge.Live.Devices.Captions;

/// <summary>The place of one device, and the names and units of its fields. What people give comes before the settings.</summary>
/// <param name="own">The device's entry of <c>devices</c>; null for none.</param>
internal sealed class DeviceCaptions(DatasetCaptions dataset, DeviceSettings? own)
{
    private const string PerHour = " per hour";
    private const string OfVelocity = $" {WindowSpec.Velocity}";

    // Other features, such as the kurtosis and the bands of a spectrum, do not have the field's unit.
    private static readonly string[] s_withUnit = ["", " mean", " std", " min", " max", " rms", " peakToPeak"];

    /// <summary>Those of a device that has none.</summary>
    public static DeviceCaptions None { get; } = new(DatasetCaptions.None, null);

    /// <summary>The device's name in the settings; null for none.</summary>
    public string? Name => own?.Name;

    /// <summary>Where the device is; null if that is not known.</summary>
    public string? Place => GivenPlace ?? own?.Place;

    /// <summary>The place that people have given; null for none.</summary>
    public string? GivenPlace { get; set; }

    /// <summary>The names and units that people have given; null for none. Each change makes a new dictionary.</summary>
    public IReadOnlyDictionary<string, LiveField>? GivenFields
    {
        get;
        set
        {
            field = value is { Count: > 0 } ? value : null;
            Fields = DatasetCaptions.Join(value, DatasetCaptions.Join(DatasetCaptions.FieldsOf(own?.Shown), dataset.Fields));
        }
    }

    /// <summary>All names and units; null for none. The same dictionary is returned while they stay the same.</summary>
    public IReadOnlyDictionary<string, LiveField>? Fields { get; private set; }

    /// <summary>The name to show for a field, a state, or a window's value such as <c>t1 mean</c>.</summary>
    public string NameOf(string value) => Split(value) is (_, { Name: { } name }, var rest) ? name + rest : value;

    /// <summary>The unit of a field or of a window's value; null for none.</summary>
    public string? UnitOf(string value) =>
        Split(value) switch
        {
            _ when IsVelocity(value) => Velocity.Unit,
            (_, { Unit: { } unit }, var rest) when s_withUnit.Contains(rest) => unit,
            (_, { Unit: { } unit }, var rest)
                when rest.StartsWith(PerHour, StringComparison.Ordinal) && s_withUnit.Contains(rest[PerHour.Length..]) => unit.EndsWith(
                "Wh",
                StringComparison.Ordinal
            )
                ? unit[..^1]
                : $"{unit}/h",
            _ => null,
        };

    /// <summary>A number's text with the unit of its value.</summary>
    public string WithUnit(string number, string value) => UnitOf(value) is { } unit ? $"{number} {unit}" : number;

    /// <summary>The field that people mean by its own name or by the shown one.</summary>
    public string FieldNamed(string name) =>
        dataset.Names.Contains(name) ? name : Fields?.FirstOrDefault(one => one.Value.Name == name).Key ?? name;

    /// <summary>The captions of the fields to which these values belong, each with its values; null for none.</summary>
    public Dictionary<string, LiveField>? Of(IEnumerable<string> values) =>
        Fields is not null
        && values
            .Distinct(StringComparer.Ordinal)
            .Select(Split)
            .OfType<(string Field, LiveField Shown, string Ending)>()
            .GroupBy(static one => one.Field, StringComparer.Ordinal)
            .ToList()
            is [_, ..] found
            ? found.ToDictionary(
                static one => one.Key,
                static one => one.First().Shown with { Values = [.. one.Select(static value => value.Field + value.Ending)] },
                StringComparer.Ordinal
            )
            : null;

    private bool IsVelocity(string value) =>
        value.EndsWith(OfVelocity, StringComparison.Ordinal)
        && !dataset.Names.Contains(value)
        && dataset.Names.Contains(value[..^OfVelocity.Length]);

    // A field's name may have spaces, and may begin with the name of another field.
    private (string Field, LiveField Shown, string Ending)? Split(string value) =>
        Fields is not null
        && dataset
            .Names.Where(name => value.StartsWith(name, StringComparison.Ordinal) && value.AsSpan(name.Length) is [] or [' ', ..])
            .MaxBy(static name => name.Length)
            is { } found
        && Fields.TryGetValue(found, out var shown)
            ? (found, shown, value[found.Length..])
            : null;
}
