using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the fields that identify the device in the messages of one topic.</summary>
internal static class DeviceKeys
{
    private const int MaxKeys = 3;
    private static readonly HashSet<string> s_plain = Words.Set(
        "device deviceid devicename devid deveui sensor sensorid machine machineid node nodeid host mac serial bn entityid asset assetid "
            + "servername"
    );

    // These fields may identify a message instead of a device.
    private static readonly HashSet<string> s_doubtful = Words.Set("id name");
    private static readonly HashSet<string> s_classes = Words.Set("state status label class mode");

    /// <summary>The value of <c>deviceField</c>; empty if the topic has one device.</summary>
    public static List<string> Of(SeenMessage seen, string[] levels, ProductTopic? product)
    {
        var (form, readings) = seen;
        var choices = product?.Rule is { DevicesIn: null or JsonBatch.Whole, DeviceField: { } named } ? named.Split('|') : [];
        foreach (var choice in choices.Select(static choice => choice.Split(',')))
        {
            if (readings.TrueForAll(reading => Array.TrueForAll(choice, key => TextIn(reading, key).Length > 0)))
            {
                return [.. choice];
            }
        }

        // A field can identify the device only if every reading has it.
        var keys = readings[0]
            .Where(value => MayName(form, value, readings[0]))
            .Select(static value => value.Name)
            .Distinct(StringComparer.Ordinal)
            .Select(name => (Name: name, Texts: readings.ConvertAll(reading => TextIn(reading, name))))
            .Where(static key => !key.Texts.Contains(string.Empty))
            .Select(static key => (key.Name, First: key.Texts[0], Count: key.Texts.Distinct(StringComparer.Ordinal).Count()))
            .ToList();
        if (TagsOf([.. keys.Select(static key => key.Name).Where(name => IsTag(form, name))], readings) is [_, ..] tags)
        {
            return tags;
        }

        // Receivers of radio sensors send model and id. An id is unique only within its model.
        if (keys.Exists(static key => key.Name == "model") && keys.Exists(key => key.Name == "id" && !levels.Contains(key.First)))
        {
            return ["model", "id"];
        }

        var plain = keys.Where(key => s_plain.Contains(WordOf(key.Name)))
            .OrderByDescending(static key => (key.Count, IsOwnersName(key.Name)))
            .ToList();
        var isInTopic = plain.Exists(key => key.Count == 1 && (levels.Contains(key.First) || key.Name == JsonValues.BaseName));
        var recurring = keys.Where(key => s_doubtful.Contains(key.Name) && key.Count > 1 && key.Count < readings.Count);
        var constant = plain.Where(key =>
            IsOwnersName(key.Name) ? !levels.Contains(key.First) : !isInTopic && product?.DeviceLevels is not [_, ..]
        );
        var found = plain.Where(static key => key.Count > 1).Concat(recurring).Concat(constant);
        return [.. found.Take(1).Select(static key => key.Name)];
    }

    /// <summary>The text of a field; empty if the reading lacks it.</summary>
    public static string TextIn(List<SeenValue> reading, string name) => reading.Find(value => value.Name == name).Text ?? string.Empty;

    /// <summary>True for a field or a column such as <c>deviceId</c>.</summary>
    public static bool IsKey(string name) => s_plain.Contains(WordOf(name));

    /// <summary>True for a field that holds a whole name which a person has chosen.</summary>
    public static bool IsOwnersName(string name) =>
        WordOf(name).ToLowerInvariant() is "name" or "devicename" or "servername" or "machine" or "asset";

    /// <summary>Removes the values under <paramref name="holder"/>, and returns a reading for each of its members.</summary>
    /// <param name="key">The field with a member's name. A member without it gets its own key.</param>
    public static List<List<SeenValue>> TakeMembers(List<List<SeenValue>> readings, string holder, string key)
    {
        var members =
            from reading in readings.Index()
            from value in reading.Item
            let path = value.Name.Split('.', 3)
            where path.Length == 3 && path[0] == holder
            group value with
            {
                Name = path[2],
            } by (reading.Index, Name: path[1]) into member
            select member.Append(new(key, member.Key.Name, null)).ToList();
        var taken = members.ToList();
        readings.ForEach(reading => reading.RemoveAll(value => value.Name.StartsWith($"{holder}.", StringComparison.Ordinal)));
        return taken;
    }

    private static bool IsTag(string form, string name) =>
        (form == "influx" || name.StartsWith("tags.", StringComparison.Ordinal))
        && !s_classes.Contains(WordOf(name))
        && !StateNames.IsCondition(name);

    // The fewest tags that tell all series apart.
    private static List<string> TagsOf(List<string> tags, List<List<SeenValue>> readings)
    {
        List<string> chosen = [.. tags.Where(IsOwnersName).Take(1)];
        foreach (var tag in tags.OrderByDescending(tag => Count([tag])))
        {
            if (chosen.Count < MaxKeys && Count([.. chosen, tag]) > Count(chosen))
            {
                chosen.Add(tag);
            }
        }

        return chosen;

        int Count(List<string> keys) =>
            readings.DistinctBy(reading => string.Join('/', keys.Select(key => TextIn(reading, key))), StringComparer.Ordinal).Count();
    }

    private static bool MayName(string form, SeenValue value, List<SeenValue> reading) =>
        TelemetryChecks.IsName(value.Name)
        && (
            form == "influx"
                ? value.Number is null
                : form != "sparkplug"
                    && (value.Number is not { } number || double.IsInteger(number))
                    && (
                        value.Name == "model"
                        || (IsTag(form, value.Name) && reading.Exists(IsField))
                        || s_doubtful.Contains(value.Name)
                        || s_plain.Contains(WordOf(value.Name))
                    )
        );

    /// <summary>True for a member of <c>fields</c>. Without those, the <c>tags</c> of a PLC are its measurements.</summary>
    public static bool IsField(SeenValue value) => value.Name.StartsWith("fields.", StringComparison.Ordinal);

    private static string WordOf(string path) => string.Concat(Words.Of(path[(path.LastIndexOf('.') + 1)..]));
}
