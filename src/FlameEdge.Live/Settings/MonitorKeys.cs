using System.Text;
using System.Text.Json;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Detecting;
using FlameEdge.Topology;

namespace FlameEdge.Live.Settings;

/// <summary>Reads the keys of a monitor.</summary>
internal static class MonitorKeys
{
    /// <summary>Describes the section <c>monitors</c>.</summary>
    public const string List = """a list of monitors, such as [{ "dataset": "presses" }]""";

    private const string Dataset = "the name of a dataset of the section telemetry";
    private const string Limit = """{ "field": "oil", "above": 80 }""";
    private const string Model =
        "a job such as machines, one version of its model such as machines@3fa1c0de, or a model file in the data folder";

    /// <summary>The keys of a monitor.</summary>
    public static string[] All { get; } =
    [
        "dataset",
        "model",
        "silentAfter",
        "firstSilentAfter",
        "limits",
        "shown",
        "devices",
        "alarm",
        "peers",
        "questionsPerDay",
        "discovery",
        "discoveryId",
    ];

    /// <summary>Reads an item of <c>monitors</c>; null if it is no mapping. A key with a wrong value gets its default.</summary>
    public static MonitorSettings? Read(SettingsItem item)
    {
        if (item.Value.Mapping(All, """a mapping such as { "dataset": "presses" }""") is not { } fields)
        {
            return null;
        }

        var usual = new MonitorSettings();
        var settings = new MonitorSettings
        {
            Item = item,
            Dataset = fields.Given("dataset")?.Quoted(Dataset) ?? usual.Dataset,
            Model = fields.Value("model")?.Quoted(Model, static model => IsFile(model) || LearnedModelName.Read(model) is not null),
            SilentAfter = fields.Value("silentAfter")?.DurationText(or: MonitorSettings.Never),
            FirstSilentAfter = fields.Value("firstSilentAfter")?.DurationText(),
            Limits = fields.Value("limits")?.Items($"a list such as [{Limit}]")?.Select(LimitOf).ToList(),
            Shown = CaptionKeys.FieldsOf(fields.Value("shown")),
            Devices = CaptionKeys.DevicesOf(fields.Value("devices")),
            Alarm = AlarmOf(fields.Given("alarm")),
            Peers = fields.Given("peers")?.Flag() ?? usual.Peers,
            QuestionsPerDay = fields.Given("questionsPerDay")?.Whole(0, 24) ?? usual.QuestionsPerDay,
            Discovery = fields.Value("discovery")?.Quoted(DiscoveryPrefix.Form, static prefix => DiscoveryPrefix.Problem(prefix) is null),
            DiscoveryId = fields
                .Value("discoveryId")
                ?.Quoted($"a name like an agent's: 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes", SafeName.IsSafe),
        };
        item.Report(settings.Dataset.Length == 0 ? [("dataset", "name a dataset of the section telemetry")] : []);
        return settings;
    }

    /// <summary>True if a monitor's model is a file, not that of a job.</summary>
    public static bool IsFile(string model) =>
        model.EndsWith(".onnx", StringComparison.OrdinalIgnoreCase) || model.EndsWith(".safetensors", StringComparison.OrdinalIgnoreCase);

    /// <summary>Reads the rules of a key <c>when</c>; null if it is absent.</summary>
    public static Dictionary<string, JsonElement>? RulesOf(FieldValue? value) =>
        value
            ?.Mapping(null, """a mapping such as { "water_leak": [true] }""")
            ?.Values.ToDictionary(static rule => rule.Key, JsonOf, StringComparer.Ordinal);

    private static LimitSettings LimitOf(FieldValue value) =>
        value.Mapping(["field", "above", "below"], $"a limit such as {Limit}") is not { } fields
            ? new()
            : new()
            {
                Field = fields.Given("field")?.Quoted() ?? string.Empty,
                Above = fields.Number("above"),
                Below = fields.Number("below"),
            };

    private static AlarmSettings AlarmOf(FieldValue? value)
    {
        string[] keys = ["classes", "when", "checks", "falseAlarmsPerWeek", "raiseAfter", "clearAfter", "acceptAfter"];
        var alarm = new AlarmSettings();
        if (value?.Mapping(keys, """a mapping such as { "raiseAfter": "2m" }""") is not { } fields)
        {
            return alarm;
        }

        alarm.Classes = fields
            .Value("classes")
            ?.Texts("""["worn"]""", static one => one.Quoted("a class of the model", static name => name.Length > 0));
        alarm.When = RulesOf(fields.Value("when"));
        alarm.Checks = fields.Value("checks")?.Texts("""["range", "stuck"]""", static check => check.OneOf(CheckSet.Names));
        alarm.FalseAlarmsPerWeek = fields.Given("falseAlarmsPerWeek")?.Number(0.05, 5) ?? alarm.FalseAlarmsPerWeek;
        alarm.GivenRaiseAfter = fields.Given("raiseAfter")?.DurationText();
        alarm.AcceptAfter = fields.Given("acceptAfter")?.DurationText(or: MonitorSettings.Never) ?? alarm.AcceptAfter;

        // Setting this key to its default also changes when an alarm ends.
        if (fields.Given("clearAfter")?.DurationText() is { } clearAfter)
        {
            alarm.ClearAfter = clearAfter;
        }

        return alarm;
    }

    // The public settings hold the values of a rule as JSON, because they may be of any kind.
    private static JsonElement JsonOf(FieldValue rule) =>
        JsonElement.Parse(JsonFile.ToStrict(Encoding.UTF8.GetBytes(ConfigText.Json(rule.Node))));
}
