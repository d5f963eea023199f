using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Decides by its name and its values whether a field is a state, and which of its values are faults.</summary>
internal static class StateNames
{
    private const int MaxTexts = 12;

    private static readonly string[] s_faultTexts = ["fault", "error", "alarm", "trip", "tripped", "failed", "emergency"];
    private static readonly string[] s_normalCodes = ["ok", "none", "null", ""];
    private static readonly HashSet<string> s_faults = Words.Set(
        "leak leakage flood smoke monoxide alarm fault error trip tripped overtemperature"
    );

    // As numbers these are concentrations and distances.
    private static readonly HashSet<string> s_measured = Words.Set("monoxide trip");
    private static readonly HashSet<string> s_dangers = Words.Set("water gas fire");
    private static readonly HashSet<string> s_codes = Words.Set("error err fault alarm");
    private static readonly HashSet<string> s_harmless = Words.Set(
        "no not ok free enable enabled disable disabled armed test mute muted silence silenced reset ack acknowledged switch relay "
            + "count counter total rate threshold limit max min level volume melody duration delay sensitivity density concentration last"
    );
    private static readonly HashSet<string> s_conditions = Words.Set("state status mode");
    private static readonly HashSet<string> s_ofMachine = Words.Set("machine operating operation work production");
    private static readonly HashSet<string> s_work = Words.Set("run running working execution execute producing idle standby stop stopped");
    private static readonly HashSet<string> s_events = Words.Set("motion occupancy presence contact action door window");
    private static readonly HashSet<string> s_connections = Words.Set("online offline connected disconnected");

    /// <summary>True for a field that is sent when something happens, such as <c>occupancy</c>.</summary>
    public static bool IsEvent(string name) => OwnWords(name).Exists(s_events.Contains);

    /// <summary>True for a name such as <c>status</c> or <c>machineState</c>.</summary>
    public static bool IsCondition(string name) => OwnWords(name) is [.., var last] && s_conditions.Contains(last);

    /// <summary>True for a state that names a mode of work: <c>status</c>, <c>isRunning</c>, or any with the text <c>RUN</c>.</summary>
    public static bool IsMode(string name, string text) =>
        s_work.Contains(text)
        || OwnWords(name).Exists(s_work.Contains)
        || (IsCondition(name) && OwnWords(name)[..^1].TrueForAll(s_ofMachine.Contains));

    /// <summary>
    /// True if a field holds a few words, and its name suggests a state. Yes and no are decided by <see cref="FieldKinds"/>.
    /// </summary>
    public static bool HasStateTexts(FieldTrace field) =>
        (
            IsCondition(field.Meaning)
            || (IsEvent(field.Meaning) && !field.Texts.Any(static text => text.Contains(' ', StringComparison.Ordinal)))
        )
        && field.Texts.Count is > 0 and <= MaxTexts
        && !field.Texts.All(s_connections.Contains);

    /// <summary>The value of <c>alarm.when</c> for a field; null if none of its values is known as a fault.</summary>
    public static JsonNode? RuleOf(FieldTrace field)
    {
        if (field.Description?.Faults is { } declared)
        {
            return declared.Count == 0 ? null : ListOf(declared);
        }

        var words = OwnWords(field.Meaning);
        if ((words.Exists(s_harmless.Contains) && !field.IsErrorCode) || field.Samples > 0)
        {
            return null;
        }

        var isCode = words.Exists(s_codes.Contains) && words[^1].Equals("code", StringComparison.OrdinalIgnoreCase);
        if (
            field.IsErrorCode
            || isCode
            || words is [var one] && one.ToLowerInvariant() is "errorcode" or "faultcode" or "alarmcode" or "errcode"
        )
        {
            return new JsonObject { ["not"] = field.HasNumbers ? new JsonArray(0) : ListOf(s_normalCodes.Prepend("0")) };
        }

        if (field.Texts.Count > 0)
        {
            return IsCondition(field.Meaning) && HasStateTexts(field) ? ListOf(s_faultTexts) : null;
        }

        if (field.IsYesNo)
        {
            return words.Exists(s_faults.Contains) || IsDanger(words) ? new JsonArray(true) : null;
        }

        var isFlag = field.IsZeroOrOne && words is [.., var last] && s_faults.Contains(last) && !s_measured.Contains(last);
        return isFlag && !FieldKinds.IsQuantity(field.Meaning) ? new JsonObject { ["not"] = new JsonArray(0) } : null;
    }

    /// <summary>Writes the rule of a state into an item of <c>monitors</c>, if it has one.</summary>
    public static void AddRule(JsonObject monitor, FieldTrace state)
    {
        if (RuleOf(state) is { } rule)
        {
            var alarm = monitor["alarm"] ??= new JsonObject();
            (alarm["when"] ??= new JsonObject())[state.Name] = rule;
        }
    }

    private static bool IsDanger(List<string> words) =>
        words.Exists(s_dangers.Contains) && (words.Count == 1 || words.Contains("detected", StringComparer.OrdinalIgnoreCase));

    private static JsonArray ListOf(IEnumerable<string> texts) => new([.. texts.Select(static text => (JsonNode?)text)]);

    private static List<string> OwnWords(string name) => Words.Of(name[(name.AsSpan().LastIndexOfAny('.', '/') + 1)..]);
}
