using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Live.Settings;

/// <summary>What applies to one device of a dataset. Names, places and units that people give with commands come first.</summary>
public sealed class DeviceSettings
{
    /// <summary>The name to show: at most 60 characters.</summary>
    public string? Name { get; set; }

    /// <summary>Where the device is, such as <c>Hall 2</c>: at most 60 characters.</summary>
    public string? Place { get; set; }

    /// <summary>Names and units of this device's fields, in the form of the monitor's <c>shown</c>.</summary>
    public Dictionary<string, ShownFieldSettings>? Shown { get; set; }

    /// <summary>Rules for this device's states, in the form of <c>alarm.when</c>. They replace its rules for the same states.</summary>
    public Dictionary<string, JsonElement>? When { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
