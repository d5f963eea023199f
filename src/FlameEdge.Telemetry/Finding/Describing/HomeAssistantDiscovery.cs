using System.Text.Json;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Reads the discovery messages of Home Assistant, of one entity or of a whole device.</summary>
internal static class HomeAssistantDiscovery
{
    private const int LongestDelaySeconds = 30 * 86_400;

    private static readonly HashSet<string> s_faults = Words.Set("moisture smoke gas carbon_monoxide problem safety");

    // These classes may be faults or not, so the field's name decides.
    private static readonly HashSet<string> s_open = Words.Set("heat cold tamper vibration sound battery power connectivity");
    private static readonly HashSet<string> s_diagnostics = Words.Set(
        "signal_strength timestamp date data_rate data_size connectivity update"
    );
    private static readonly HashSet<string> s_settings = Words.Set("switch number select text light lock siren");

    /// <summary>The faults of a class of binary sensors; null if the class leaves that open.</summary>
    /// <param name="on">The values for which the sensor is on; null if they are not known.</param>
    public static ValueSet? FaultsOf(string? deviceClass, ValueSet? on) =>
        deviceClass is null || s_open.Contains(deviceClass) ? null
        : s_faults.Contains(deviceClass) ? on
        : ValueSet.Empty;

    /// <summary>The descriptions in a message; none for FlameEdge's own.</summary>
    /// <param name="component">The second level of its topic, such as <c>sensor</c>.</param>
    public static IEnumerable<FieldDescription> Read(string component, JsonElement? message)
    {
        if (message.Member("o", "origin").Text("name") == "FlameEdge" || message.Member("dev", "device").Text("mf") == "FlameEdge")
        {
            return [];
        }

        var entities =
            component == "device"
                ? from child in message.Member("cdevs", "child_devices").Items().Prepend(null)
                from entity in (child ?? message).Member("cmps", "components").Members()
                select Of(entity.Value.Text("p", "platform"), entity.Value, child, message)
                : [Of(component, message, null, message)];
        return entities.OfType<FieldDescription>();
    }

    // An entity takes what it lacks from its child device, and then from the whole message.
    private static FieldDescription? Of(string? component, JsonElement? entity, JsonElement? child, JsonElement? shared)
    {
        JsonElement?[] owners = [entity, child, shared];
        var start = owners.Select(static owner => owner.Text("~")).FirstOrDefault(static text => text is not null);
        var written = owners.Select(static owner => owner.Text("stat_t", "state_topic")).FirstOrDefault(static text => text is not null);
        if (component is null || TopicOf(written, start) is not { } topic)
        {
            return null;
        }

        var template = ValueTemplate.Of(entity.Text("val_tpl", "value_template"));
        var deviceClass = entity.Text("dev_cla", "device_class");
        var isBinary = component == "binary_sensor";
        var isFault = isBinary && s_faults.Contains(deviceClass ?? string.Empty);
        var on = isFault ? template?.ValuesFor(entity.Text("pl_on", "payload_on") ?? "ON") : null;
        var role = isFault ? FieldRole.State : RoleOf(component, entity, deviceClass);

        // The children that share their hub's topic are one device here, so a child's name is a part of its value's.
        var isPart = written == shared.Text("stat_t", "state_topic");
        var device = (isPart ? null : child) ?? shared.Member("dev", "device");
        var name = WithoutDevice(entity.Text("name"), device.Text("name"));
        return new(topic, template?.Path ?? "?")
        {
            Role = role switch
            {
                FieldRole.State when on is null && template?.HasThreshold == true => FieldRole.Unknown,
                FieldRole.Diagnostic when IsNamedAsFault(entity, topic, template?.Path) => isBinary ? FieldRole.State : FieldRole.Unknown,
                _ => role,
            },
            Name = isPart && child.Text("name") is { } part ? $"{part} {WithoutDevice(name, part)}".TrimEnd() : name,
            Unit = template?.IsUnchanged == true ? entity.Text("unit_of_meas", "unit_of_measurement") : null,
            Device = device.Text("name"),
            DeviceId = device.Text("ids", "identifiers") ?? device.Member("ids", "identifiers").Items().FirstOrDefault()?.ToString(),
            Place = device.Text("sa", "suggested_area"),
            Rule = isBinary ? FaultsOf(deviceClass, on is null ? null : on with { EndsAfter = DelayOf(entity) }) : null,
            HasUnreadFault = isFault && on is null,
            Offline = owners.Select(owner => OfflineOf(owner, start)).FirstOrDefault(static report => report is not null),
        };
    }

    private static string? DelayOf(JsonElement? entity) =>
        entity.Member("off_dly", "off_delay") is { } delay && ReadingValue.Of(delay) is > 0 and <= LongestDelaySeconds and var seconds
            ? $"{(int)Math.Ceiling(seconds)}s"
            : null;

    private static FieldRole RoleOf(string component, JsonElement? entity, string? deviceClass) =>
        (component, entity.Text("ent_cat", "entity_category"), entity.Text("stat_cla", "state_class")) switch
        {
            (_, "config", _) => FieldRole.Setting,
            (_, "diagnostic", _) => FieldRole.Diagnostic,
            _ when s_diagnostics.Contains(deviceClass ?? string.Empty) => FieldRole.Diagnostic,
            ("binary_sensor", _, _) => FieldRole.State,
            ("sensor", _, "total" or "total_increasing") => FieldRole.Counter,
            ("sensor", _, "measurement") when deviceClass is not (null or "battery" or "duration") => FieldRole.Measurement,
            ("sensor", _, _) when deviceClass is not (null or "battery" or "duration") && FieldKinds.IsQuantity(deviceClass) =>
                FieldRole.Measurement,
            _ => s_settings.Contains(component) ? FieldRole.Setting : FieldRole.Unknown,
        };

    // Senders often call their fault flags and error codes diagnostic. A value with a unit or with statistics is neither.
    private static bool IsNamedAsFault(JsonElement? entity, string topic, string? path)
    {
        var levels = topic.Split('/');
        var name = DescriptionReader.ShortPath(path ?? string.Empty);
        var flag = new FieldTrace(name.Length > 0 ? name : levels[TopicWords.FieldLevel(levels)]);
        flag.Add(string.Empty, SeenValue.Of(flag.Name, "true"));
        return entity.Text("unit_of_meas", "unit_of_measurement", "stat_cla", "state_class") is null && StateNames.RuleOf(flag) is not null;
    }

    // Of several reports, the last one is the device's own, and the others are those of its bridge.
    private static OfflineReport? OfflineOf(JsonElement? entity, string? start)
    {
        var listed = entity.Member("avty", "availability").Items().TakeLast(ReportKeys.MaxOthers + 1).DefaultIfEmpty();
        return listed.Select(one => ReportOf(entity, one, start)).OfType<OfflineReport>().ToArray() is [.. var others, var own]
            ? own with
            {
                Others = others,
                Mode = entity.Text("avty_mode", "availability_mode") is ("all" or "any") and var mode ? mode : null,
            }
            : null;
    }

    private static OfflineReport? ReportOf(JsonElement? entity, JsonElement? listed, string? start)
    {
        var topic = TopicOf(listed.Text("t", "topic") ?? entity.Text("avty_t", "availability_topic"), start);
        var template = ValueTemplate.Of(listed.Text("val_tpl", "value_template") ?? entity.Text("avty_tpl", "availability_template"));
        var word = (listed ?? entity).Text("pl_not_avail", "payload_not_available") ?? "offline";
        var values = template?.ValuesFor(word) is { IsInverted: false, Listed.Count: <= ReportKeys.MaxValues } found ? found.Listed : [];
        return topic is null
            ? null
            : new()
            {
                Topic = topic,
                Field = template is { Path.Length: > 0 } ? template.Path : null,
                Is = [.. values],
                IsUnread = values.Count == 0,
            };
    }

    private static string? TopicOf(string? topic, string? start) =>
        topic switch
        {
            ['~', .. var rest] when start is not null => start + rest,
            [.. var rest, '~'] when start is not null => rest + start,
            _ => topic,
        };

    // Older senders begin an entity's name with that of its device.
    private static string? WithoutDevice(string? name, string? device) =>
        device is not null && name?.StartsWith($"{device} ", StringComparison.Ordinal) == true ? name[(device.Length + 1)..] : name;
}
