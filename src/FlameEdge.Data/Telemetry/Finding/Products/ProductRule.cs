using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry.Finding.Products;

/// <summary>An item of <c>firmware-profiles/PRODUCT/search.json</c>. Names of fields may have <c>*</c> and <c>?</c>.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed class ProductRule
{
    /// <summary>The topics; see <see cref="TopicPattern"/>.</summary>
    public string[] Topics { get; set; } = [];

    /// <summary>If it is given, the broker must have one of these topics too. <c>=</c> is the same level as in the rule's topic.</summary>
    public string[] Beside { get; set; } = [];

    /// <summary>The reason why the topics are not read.</summary>
    public string? LeaveOut { get; set; }

    /// <summary>The field that names the device.</summary>
    public string? DeviceField { get; set; }

    /// <summary>The object whose members are devices, if a message has it. <see cref="DeviceField"/> then counts only there.</summary>
    public string? DevicesIn { get; set; }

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
