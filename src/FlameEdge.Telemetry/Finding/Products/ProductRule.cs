using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Telemetry.Finding.Products;

/// <summary>An item of <c>firmware-profiles/PRODUCT/search.json</c>. Names of fields may have <c>*</c> and <c>?</c>.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed class ProductRule
{
    /// <summary>The topics; see <see cref="TopicPattern"/>.</summary>
    public string[] Topics { get; set; } = [];

    /// <summary>If it is given, the broker must have one of these topics too. <c>=</c> is the same level as in the rule's topic.</summary>
    public string[] Beside { get; set; } = [];

    /// <summary>If it is given, a JSON message must fit one entry. <c>a,b</c> means that it has both paths.</summary>
    /// <remarks>It tells products apart whose topics people choose. Name several paths, because other senders may have any one.</remarks>
    public string[] Has { get; set; } = [];

    /// <summary>The reason why the topics are not read.</summary>
    public string? LeaveOut { get; set; }

    /// <summary>The field that names the device. <c>a|b,c</c> means <c>a</c>, or else <c>b</c> and <c>c</c>.</summary>
    public string? DeviceField { get; set; }

    /// <summary>The object whose members are devices, if a message has it. <see cref="DeviceField"/> then counts only there.</summary>
    public string? DevicesIn { get; set; }

    /// <summary>The dataset key <c>readingsIn</c>, for messages that have this path. <c>*</c> is the member with the values.</summary>
    public string? ReadingsIn { get; set; }

    /// <summary>A further key that holds an item's value; only <c>data</c> can be read.</summary>
    public string? ValueKey { get; set; }

    /// <summary>The dataset key <c>qualityField</c>.</summary>
    public string? QualityField { get; set; }

    /// <summary>The dataset key <c>decode</c>. The last entry that fits a field counts.</summary>
    public Dictionary<string, JsonElement> Decode { get; set; } = [];

    /// <summary>The type of the samples in messages that are only bytes, such as <c>int16</c>.</summary>
    public string? Samples { get; set; }

    /// <summary>The number of axes whose <see cref="Samples"/> alternate.</summary>
    public int? Axes { get; set; }

    /// <summary>The report that a device is offline. <c>=</c> is a level of the rule's topic, and <c>{device}</c> its name.</summary>
    public OfflineReport? Offline { get; set; }

    /// <summary>The dataset key <c>alarmTopic</c>, with <c>=</c> for a level of the dataset's filter.</summary>
    public string? AlarmTopic { get; set; }

    /// <summary>True if a field such as <c>id=101</c> means something else on each topic, so that each needs its own dataset.</summary>
    public bool Alone { get; set; }

    /// <summary>Texts at the start of fields that people need not see.</summary>
    public string[] Hide { get; set; } = [];

    /// <summary>The units of fields. The first entry that fits counts.</summary>
    public Dictionary<string, string> Units { get; set; } = [];

    /// <summary>States with their values that are faults.</summary>
    public Dictionary<string, string[]> Faults { get; set; } = [];

    /// <summary>Words that are neither the first nor the last level of a name with several levels.</summary>
    public string[] NotDevices { get; set; } = [];

    /// <summary>True if the devices send when a value changes, so that their pace during the search means nothing.</summary>
    public bool SendsChanges { get; set; }

    /// <summary>The dataset key <c>onlyChanges</c>: a message lacks the values that have not changed.</summary>
    public bool OnlyChanges { get; set; }

    /// <summary>If it is given, only these fields and <see cref="Alarms"/> are read.</summary>
    public string[] Only { get; set; } = [];

    /// <summary>States for which every value but 0 is an alarm.</summary>
    public string[] Alarms { get; set; } = [];

    /// <summary>Fields that are left out, by their reason.</summary>
    public Dictionary<string, string[]> Junk { get; set; } = [];

    /// <summary>For a field, the others that add nothing to it.</summary>
    public Dictionary<string, string[]> Repeats { get; set; } = [];

    /// <summary>The entry of <see cref="Decode"/> for a field; null for none.</summary>
    public JsonElement? DecodingOf(string name) =>
        Decode.Where(entry => TopicPattern.Fits([entry.Key], name)).Select(static entry => (JsonElement?)entry.Value).LastOrDefault();

    /// <summary>What the profile declares about a field; null for nothing.</summary>
    public FieldDescription? DescriptionOf(string name)
    {
        var faults = Faults.FirstOrDefault(entry => TopicPattern.Fits([entry.Key], name)).Value;
        var unit = Units.FirstOrDefault(entry => TopicPattern.Fits([entry.Key], name)).Value;
        var shown = Array.Find(Hide, start => name.StartsWith(start, StringComparison.Ordinal)) is { } hidden
            ? name[hidden.Length..]
            : null;
        return faults is null && unit is null && shown is null
            ? null
            : new(string.Empty, name)
            {
                Role = faults is null ? FieldRole.Unknown : FieldRole.State,
                Faults = faults,
                Unit = unit,
                Name = shown,
            };
    }

    /// <summary>The reason why the rule leaves out a field; null if it does not.</summary>
    /// <param name="all">All fields of the sender.</param>
    public string? WhyNot(string name, IReadOnlySet<string> all) =>
        Junk.FirstOrDefault(junk => TopicPattern.Fits(junk.Value, name)).Key
        ?? Repeats
            .Where(main => all.Contains(main.Key) && TopicPattern.Fits(main.Value, name))
            .Select(static main => $"{main.Key} is enough")
            .FirstOrDefault()
        ?? (Only.Length > 0 && !TopicPattern.Fits(Only, name) ? "about the sender" : null);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ProductRule[]))]
internal sealed partial class ProductRuleJson : JsonSerializerContext;
