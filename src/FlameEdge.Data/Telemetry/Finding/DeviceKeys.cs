namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the fields that identify the device in the messages of one topic.</summary>
internal static class DeviceKeys
{
    private const int MaxKeys = 3;
    private static readonly HashSet<string> s_plain = Words.Set(
        "device deviceid devicename devid deveui sensor sensorid machine machineid node nodeid host mac serial bn"
    );

    // These fields may identify a message instead of a device.
    private static readonly HashSet<string> s_doubtful = Words.Set("id name");
    private static readonly HashSet<string> s_classes = Words.Set("state status label class mode");

    /// <summary>The value of <c>deviceField</c>; empty if the topic has one device.</summary>
    public static List<string> Of(string form, string[] levels, List<List<SeenValue>> readings)
    {
        // A field can identify the device only if every reading has it.
        var keys = readings[0]
            .Where(value => MayName(form, value))
            .Select(static value => value.Name)
            .Distinct(StringComparer.Ordinal)
            .Select(name => (Name: name, Texts: readings.ConvertAll(reading => TextIn(reading, name))))
            .Where(static key => !key.Texts.Contains(string.Empty))
            .Select(static key => (key.Name, First: key.Texts[0], Count: key.Texts.Distinct(StringComparer.Ordinal).Count()))
            .ToList();
        if (
            form == "influx"
            && keys.FindAll(static key => key.Count > 1 && !s_classes.Contains(key.Name) && !StateNames.IsCondition(key.Name))
                is [_, ..] tags
        )
        {
            return [.. tags.Take(MaxKeys).Select(static tag => tag.Name)];
        }

        // Receivers of radio sensors send model and id. An id is unique only within its model.
        if (keys.Exists(static key => key.Name == "model") && keys.Exists(key => key.Name == "id" && !levels.Contains(key.First)))
        {
            return ["model", "id"];
        }

        var plain = keys.Where(key => s_plain.Contains(WordOf(key.Name))).OrderByDescending(static key => key.Count).ToList();
        var isInTopic = plain.Exists(key => key.Count == 1 && (levels.Contains(key.First) || key.Name == JsonValues.BaseName));
        var recurring = keys.Where(key => s_doubtful.Contains(key.Name) && key.Count > 1 && key.Count < readings.Count);
        var found = plain.Where(static key => key.Count > 1).Concat(recurring).Concat(isInTopic ? [] : plain);
        return [.. found.Take(1).Select(static key => key.Name)];
    }

    /// <summary>The text of a field; empty if the reading lacks it.</summary>
    public static string TextIn(List<SeenValue> reading, string name) => reading.Find(value => value.Name == name).Text ?? string.Empty;

    private static bool MayName(string form, SeenValue value) =>
        TelemetryChecks.IsName(value.Name)
        && (
            form == "influx"
                ? value.Number is null
                : form != "sparkplug"
                    && (value.Number is not { } number || double.IsInteger(number))
                    && (value.Name == "model" || s_doubtful.Contains(value.Name) || s_plain.Contains(WordOf(value.Name)))
        );

    private static string WordOf(string path) => string.Concat(Words.Of(path[(path.LastIndexOf('.') + 1)..]));
}
