using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Live.Settings;

/// <summary>The settings for watching one telemetry dataset: an item of the list <c>monitors</c>.</summary>
public sealed class MonitorSettings
{
    /// <summary>The value that turns off a setting that takes a time.</summary>
    public const string Never = "never";

    /// <summary>A dataset of the list <c>telemetry</c>.</summary>
    public string Dataset { get; set; } = string.Empty;

    /// <summary>
    /// The model that predicts classes or measured values. Name a job such as <c>machines</c>, one version of its model such as
    /// <c>machines@3fa1c0de</c>, or a file in the data folder: ONNX, or the safetensors of a Torch module.
    /// </summary>
    public string? Model { get; set; }

    /// <summary>
    /// How long a device may send no value before it counts as silent, such as <c>30s</c>; <c>never</c> turns this off. The default is
    /// twice its longest pause of the last 7 days, at least 10 s, and 1 h on the first day. For pictures and clips it is at least 25 h.
    /// </summary>
    public string? SilentAfter { get; set; }

    /// <summary>
    /// The first and shortest limit for silence, such as <c>5m</c>. Unlike <c>silentAfter</c>, it lets the monitor learn longer pauses,
    /// nights and weekends.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FirstSilentAfter { get; set; }

    /// <summary>Fixed limits, at most one for each field. They hold on the first day too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<LimitSettings>? Limits { get; set; }

    /// <summary>The names and units that people see, by field or state: <c>{ "t1": { "name": "Oil", "unit": "°C" } }</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, ShownFieldSettings>? Shown { get; set; }

    /// <summary>The name, the place, the units and the rules of single devices, by their own names.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, DeviceSettings>? Devices { get; set; }

    /// <summary>The causes and timing of alarms.</summary>
    public AlarmSettings Alarm { get; set; } = new();

    /// <summary>True if the dataset's devices are similar machines in one place. Each is then also compared with the others.</summary>
    public bool Peers { get; set; }

    /// <summary>Questions to people about windows that the model is not sure of: 0 to 24 a day for the whole dataset.</summary>
    public int QuestionsPerDay { get; set; } = 3;

    /// <summary>Announces each device to Home Assistant under this discovery prefix, usually <c>homeassistant</c>.</summary>
    public string? Discovery { get; set; }

    /// <summary>Replaces the agent's name in Home Assistant's ids, so that another agent can take over the same devices.</summary>
    public string? DiscoveryId { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }

    /// <summary>The monitor as it is written in the configuration; null if code has made it.</summary>
    [JsonIgnore]
    internal SettingsItem? Item { get; set; }
}

/// <summary>The causes and timing of alarms.</summary>
public sealed class AlarmSettings
{
    /// <summary>
    /// Classes that raise an alarm. By default all classes of the dataset but the first. If it lists none, all of the model's but a healthy
    /// one such as <c>ok</c>.
    /// </summary>
    public List<string>? Classes { get; set; }

    /// <summary>
    /// Values of the dataset's <c>states</c> that raise an alarm at once, such as <c>{ "water_leak": [true], "code": { "not": [0] } }</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, JsonElement>? When { get; set; }

    /// <summary>
    /// Checks that raise an alarm for unusual behaviour. By default none for pictures, and otherwise all:
    /// <c>range</c>, <c>relation</c>, <c>record</c>, <c>jump</c>, <c>clock</c>, <c>stuck</c>, <c>week</c> and <c>drift</c>.
    /// </summary>
    public List<string>? Checks { get; set; }

    /// <summary>False alarms for unusual behaviour that you accept, for each device: 0.05 to 5 a week.</summary>
    public double FalseAlarmsPerWeek { get; set; } = 1;

    /// <summary>How long a class or unusual behaviour must last for an alarm. Until it is set, pictures and clips use 0.</summary>
    [JsonIgnore]
    public string RaiseAfter
    {
        get => GivenRaiseAfter ?? "30s";
        set => GivenRaiseAfter = value;
    }

    /// <summary>
    /// How long a class or unusual behaviour must last before it raises an alarm. The default is <c>30s</c>, and 0 for pictures and
    /// clips. For a machine with several modes, set it longer than a window.
    /// </summary>
    [JsonInclude]
    [JsonPropertyName("raiseAfter")]
    internal string? GivenRaiseAfter { get; set; }

    /// <summary>
    /// How long the cause must be over before the alarm ends. If this is not set, unusual behaviour must be over for 12 windows, at least
    /// 60 s and at most 1 h.
    /// </summary>
    public string ClearAfter
    {
        get;
        set
        {
            field = value;
            HasClearAfter = true;
        }
    } = "60s";

    /// <summary>How long unusual behaviour must last before the monitor accepts it as usual.</summary>
    public string AcceptAfter { get; set; } = MonitorSettings.Never;

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }

    /// <summary>True if <see cref="ClearAfter"/> was set.</summary>
    [JsonIgnore]
    internal bool HasClearAfter { get; private set; }
}
