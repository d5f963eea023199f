using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Checks the rules between the keys of a telemetry dataset.</summary>
internal static class TelemetryChecks
{
    /// <summary>The maximum number of fields, and of columns, in a dataset.</summary>
    public const int MaximumFields = 64;

    /// <summary>The maximum length of a field or class name, in characters.</summary>
    public const int LongestName = 100;

    private const int MaxNameParts = 4;
    private const int MaxExcepted = 4096;

    /// <summary>Returns each problem, with its key relative to the dataset and the reason.</summary>
    public static IEnumerable<(string Key, string Why)> Of(TelemetrySettings settings)
    {
        var labels = settings is { LearnsNumbers: true, IsMedia: false }
            ? NumberLabelChecks.Of(settings)
            : Labels(settings).Concat(NumberLabelChecks.OfClasses(settings));
        var messages = General(settings)
            .Concat(States(settings))
            .Concat(Topics(settings))
            .Concat(Devices(settings))
            .Concat(MediaChecks.Of(settings))
            .Concat(DecodingKeys.Checks(settings))
            .Concat(BurstKeys.Checks(settings))
            .Concat(OperatingFields.Checks(settings))
            .Concat(ReportKeys.Checks(settings));
        foreach (var (key, isSound, why) in messages.Concat(WindowChecks.Of(settings)).Concat(labels).Concat(Bounds(settings)))
        {
            if (!isSound)
            {
                yield return (key, why);
            }
        }
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> General(TelemetrySettings settings)
    {
        yield return (
            "name",
            SafeName.IsSafe(settings.Name),
            $"it must be 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and none of {string.Join(", ", SafeName.Reserved)}"
        );
        yield return (
            "fields",
            (settings.Fields.Count is > 0 and <= MaximumFields || settings.HasOnlyStates || settings.IsMedia)
                && settings.Fields.TrueForAll(IsName)
                && settings.Fields.Distinct().Count() == settings.Fields.Count,
            $"name 1 to {MaximumFields} different fields"
        );
        var hasColumns =
            settings.Format == "csv" ? settings.Columns.Count is > 0 and <= MaximumFields : settings.Columns.Count == 0 || settings.IsMedia;
        yield return (
            "columns",
            hasColumns,
            "the format csv needs the names of its columns in order, and other formats must not have this key"
        );
        yield return (
            "fields",
            settings.Format != "csv" || Read(settings).All(settings.Columns.Contains),
            "with the format csv, 'columns' must list every field, the time, the label and the fields of the rules"
        );
        yield return (
            "timeField",
            settings.Format != "sparkplug" || settings.TimeField is null or "timestamp",
            "Sparkplug messages have their own time; remove this key"
        );
        yield return ("rebirth", settings.Format == "sparkplug" || !settings.Rebirth, "it needs the format sparkplug; remove this key");
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> States(TelemetrySettings settings)
    {
        var states = settings.States ?? [];
        var measured = states.Find(settings.NumberFields.Contains);
        yield return (
            "states",
            states.Count <= MaximumFields && states.TrueForAll(IsName) && states.Distinct().Count() == states.Count,
            $"name at most {MaximumFields} different fields"
        );
        yield return (
            "states",
            measured is null,
            $"'{measured}' is also read as a number; name it in 'states' or in 'fields', not in both"
        );
        yield return (
            "label",
            !settings.HasOnlyStates || !settings.Label.IsGiven,
            "states give no rows to label; add 'fields', or remove it"
        );
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> Topics(TelemetrySettings settings)
    {
        var isShared = settings.Filter.Length > 0;
        var problem = isShared || Read(settings).Any() || settings.Topics.Count == 0 ? TopicFilter.Problem(settings.Filter) : null;
        yield return (
            "filter",
            problem is null,
            isShared
                ? problem ?? string.Empty
                : $"name the topic that brings {string.Join(", ", Read(settings).DefaultIfEmpty("the fields"))}, or give each field one under 'topics'"
        );
        var wrong = settings.Except?.Select(static filter => TopicFilter.Problem(filter)).OfType<string>().FirstOrDefault();
        yield return ("except", wrong is null && !(settings.Except?.Count > MaxExcepted), wrong ?? $"name at most {MaxExcepted} topics");
        yield return (
            "only",
            settings.Only is not { } only || (only.Count is > 0 and <= TopicScope.MaxFilters && only.TrueForAll(IsFilter)),
            $"name 1 to {TopicScope.MaxFilters} topic filters, such as plant/hall-1/#"
        );
        foreach (var (field, topic) in settings.Topics)
        {
            yield return (
                $"topics.{field}",
                settings.ReadFields.Contains(field),
                "it must be one of the fields or states, or the field of a rule or of measured values"
            );
            yield return ($"topics.{field}", TopicFilter.Problem(topic) is null, TopicFilter.Problem(topic) ?? string.Empty);
        }
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> Devices(TelemetrySettings settings)
    {
        var levels = settings.DeviceLevels;
        var fields = settings.DeviceFields;
        var filters = settings.Topics.Values.Append(settings.Filter).Where(static filter => filter.Length > 0);
        var count = filters.Select(static filter => filter.EndsWith('#') ? int.MaxValue : filter.Split('/').Length).DefaultIfEmpty().Min();
        yield return (
            "deviceLevel",
            levels.TrueForAll(level => level < count),
            "it must be a level that the topics have; the first level is 0"
        );
        yield return (
            "devicesIn",
            settings.DevicesIn is null || (IsName(settings.DevicesIn) && settings.Format == "json" && fields.Count == 1),
            "name an object of JSON messages, and one 'deviceField'"
        );
        yield return (
            "readingsIn",
            settings.ReadingsIn is null || (IsName(settings.ReadingsIn) && settings is { Format: "json", DevicesIn: null }),
            "name a list of JSON messages, and no 'devicesIn'"
        );
        yield return (
            "qualityField",
            settings.QualityField is null || (IsName(settings.QualityField) && settings.Format != "sparkplug"),
            "name a key, a tag or a column of the messages; Sparkplug has marks of its own"
        );
        yield return (
            "qualityField",
            settings is not { Format: "csv", QualityField: { } mark } || settings.Columns.Contains(mark),
            "name one of the columns"
        );
        yield return ("deviceLevel", AreFew(levels), $"name at most {MaxNameParts} different levels");
        yield return ("deviceField", AreFew(fields) && fields.TrueForAll(IsName), $"name at most {MaxNameParts} different fields");
        yield return ("deviceField", settings.Format != "csv" || fields.TrueForAll(settings.Columns.Contains), "name one of the columns");
        yield return ("deviceField", settings.Format != "sparkplug" || fields.Count == 0, "the topic names the device; remove this key");
        yield return (
            "deviceField",
            fields.Count == 0 || settings.Topics.Count == 0,
            "a value on one of 'topics' does not name its device; remove 'topics', or use only 'deviceLevel'"
        );
    }

    private static bool IsFilter(string? text) =>
        text is { Length: > 0 and <= TopicFilter.MaxLength } && !text.Any(char.IsControl) && TopicFilter.WildcardProblem(text) is null;

    private static bool AreFew<T>(List<T> parts) => parts.Count <= MaxNameParts && parts.Distinct().Count() == parts.Count;

    private static IEnumerable<(string Key, bool IsSound, string Why)> Labels(TelemetrySettings settings)
    {
        var label = settings.Label;
        var sources = new[] { label.Topic is not null, label.Field is not null, label.Rules.Count > 0 }.Count(static isGiven => isGiven);
        var isUnlabelled = settings.Classes.Count <= 1 && sources == 0 && label.Fields.Count == 0;
        yield return (
            "classes",
            isUnlabelled || (settings.Classes.Count is >= 2 and <= 1000 && settings.Classes.Distinct().Count() == settings.Classes.Count),
            "name two or more different classes. Without a label, one or none is enough: "
                + "monitors then watch the dataset, and jobs learn only from people's answers"
        );
        yield return (
            "classes",
            settings.Classes.TrueForAll(IsName),
            $"class {settings.Classes.FindIndex(static name => !IsName(name)) + 1} needs a name of 1 to {LongestName} characters, "
                + "without control characters such as a tab"
        );
        yield return (
            "label",
            sources == 1 || (sources == 0 && (label.Otherwise is null || settings.Classes.Count == 1)),
            "give a topic, a field of the messages, or rules"
        );
        yield return ("label.field", label.Field is null || IsName(label.Field), "name a field of the messages, such as status");
        yield return (
            "label.topic",
            label.Topic is null || TopicFilter.Problem(label.Topic) is null,
            label.Topic is null ? string.Empty : TopicFilter.Problem(label.Topic) ?? string.Empty
        );
        yield return (
            "label.rules",
            label.Rules.Count <= 64
                && label.Rules.TrueForAll(rule =>
                    IsName(rule.Field) && (rule.Above ?? rule.Below) is not null && settings.Classes.Contains(rule.Class)
                ),
            "each rule needs 'field', 'above' or 'below', and a 'class' from 'classes'"
        );
        yield return (
            "label.otherwise",
            label.Otherwise is null || settings.Classes.Contains(label.Otherwise),
            "it must be one of the classes"
        );
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> Bounds(TelemetrySettings settings)
    {
        var reservoir = settings.Reservoir;
        yield return (
            "reservoir.capacity",
            reservoir.Capacity <= MostRows(settings),
            "the rows may have at most 64 MB of features; lower it"
        );
        yield return (
            "reservoir.capacity",
            !reservoir.Balanced || reservoir.Capacity >= settings.Classes.Count,
            "a balanced reservoir needs room for at least one row of each class"
        );
        yield return ("reservoir.least", reservoir.Least <= reservoir.Capacity, "it must be from 1 to the capacity");
    }

    /// <summary>All fields that are read from the messages on the filter's topics.</summary>
    private static IEnumerable<string> Read(TelemetrySettings settings) =>
        settings
            .ReadFields.Where(field => !settings.Topics.ContainsKey(field) && (settings.AlarmTopic is null || field != OpenAlarms.State))
            .Concat(new[] { settings.TimeField, settings.ClassField }.OfType<string>());

    /// <summary>The number of rows whose values fit a reservoir's 64 MB.</summary>
    public static int MostRows(TelemetrySettings settings) => (64 << 20) / sizeof(float) / Math.Max(1, WindowFeatures.CountOf(settings));

    /// <summary>True if the text is a valid field or class name.</summary>
    public static bool IsName(string name) => name.Length is > 0 and <= LongestName && !name.Any(char.IsControl);
}
