using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The messages of one sender: a topic, the sibling topics of plain values, or the topics of a Sparkplug sender.</summary>
internal sealed record SensorSource
{
    /// <summary>A placeholder for the topic level that names a plain value's field. No real topic contains it.</summary>
    public const string FieldPlace = "#field";

    /// <summary>A dataset's <c>format</c>, or <see cref="SeenMessage.Plain"/>.</summary>
    public required string Form { get; init; }

    /// <summary>The levels of its topic. One may be <see cref="FieldPlace"/>, or <c>+</c> for Sparkplug's kinds of messages.</summary>
    public required string[] Levels { get; init; }

    public required List<SurveyedTopic> Topics { get; init; }

    /// <summary>The rule of its product; null for none.</summary>
    public ProductTopic? Product { get; init; }

    /// <summary>The value of <c>devicesIn</c>; null for none.</summary>
    public string? DevicesIn { get; init; }

    /// <summary>The value of <c>readingsIn</c>; null for none.</summary>
    public string? ReadingsIn { get; init; }

    /// <summary>The value of <c>qualityField</c>; null for none.</summary>
    public string? QualityField { get; init; }

    /// <summary>How the parts of its bursts are joined; null if each message stands for itself.</summary>
    public TelemetryBurst? Parts { get; init; }

    /// <summary>The entries of <c>decode</c> for its packed samples.</summary>
    public JsonObject Decode { get; init; } = [];

    /// <summary>True if its devices have only numbers, which need the topic's name before them.</summary>
    public bool HasNumberedDevices { get; init; }

    /// <summary>The place that its messages name for each device.</summary>
    public Dictionary<string, string> Places { get; init; } = [];

    /// <summary>The levels in which all topics of this shape differ, whatever their fields.</summary>
    public List<int> ShapeLevels { get; init; } = [];

    /// <summary>Its measurements and counters, in the order of the messages.</summary>
    public required List<FieldTrace> Fields { get; init; }

    /// <summary>All its fields with numbers, also settings such as the sample rate.</summary>
    public List<FieldTrace> Numbers { get; init; } = [];

    /// <summary>The unit that its messages name for all their samples; null for none.</summary>
    public string? Unit { get; init; }

    /// <summary>The fewest objects or lines of one device that a message had.</summary>
    public int ReadingsInMessage { get; init; } = 1;

    /// <summary>Its states.</summary>
    public List<FieldTrace> States { get; init; } = [];

    /// <summary>The fields that are not measurements, counters or states.</summary>
    public List<LeftOut> Others { get; init; } = [];

    /// <summary>The fields that name its devices.</summary>
    public List<string> DeviceFields { get; init; } = [];

    /// <summary>The device names found in those fields.</summary>
    public HashSet<string> Devices { get; init; } = [];

    /// <summary>The columns of CSV.</summary>
    public List<string> Columns { get; init; } = [];

    /// <summary>The time fields that are in every reading and keep advancing.</summary>
    public List<FieldTrace> Times { get; init; } = [];

    /// <summary>True if the source sent a message during the survey.</summary>
    public bool IsLive => Topics.Exists(static topic => topic.IsLive);

    /// <summary>A key that is equal for all sources that one dataset can read.</summary>
    public string Kind =>
        $"{Form} {Levels.Length} {Array.IndexOf(Levels, FieldPlace)} "
        + $"{string.Join(',', DeviceFields)} {string.Join(',', Columns)} {DevicesIn} {ReadingsIn} {QualityField}";

    /// <summary>The levels of a filter for all such devices of its product; null if no rule names the device.</summary>
    public string[]? ProductFilter =>
        Product switch
        {
            { Rule.Alone: true } => Levels,
            { DeviceLevels: [_, ..] named } =>
            [
                .. Levels.Select((text, level) => named.Contains(level) && text != FieldPlace ? "+" : text),
            ],
            _ => null,
        };

    /// <summary>The levels that may name a device.</summary>
    public IEnumerable<int> OpenLevels => Enumerable.Range(0, Levels.Length).Where(level => Levels[level] is not (FieldPlace or "+" or ""));

    /// <summary>The name shown to the user.</summary>
    public string Name => Topics.Count == 1 ? Topics[0].Name : string.Join('/', Levels).Replace(FieldPlace, "+", StringComparison.Ordinal);

    /// <summary>The same sender with other fields.</summary>
    public SensorSource With(IEnumerable<FieldTrace> fields) => this with { Fields = [.. fields] };
}
