using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Live.Detecting;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Live.Settings;

/// <summary>The result of reading the section <c>monitors</c>.</summary>
/// <param name="Monitors">The valid monitors.</param>
/// <param name="Refused">The rejected monitors, each with its invalid key.</param>
public sealed record MonitorReading(IReadOnlyList<MonitorSettings> Monitors, IReadOnlyList<MonitorRefusal> Refused)
{
    /// <summary>The maximum number of monitors. Further ones are rejected.</summary>
    public const int MaximumCount = 32;

    private const int MaxQuestions = 24;
    private const double LeastFalseAlarms = 0.05;
    private const double MaxFalseAlarms = 5;
    private static readonly string[] s_timeKeys =
    [
        ".silentAfter",
        ".firstSilentAfter",
        ".alarm.raiseAfter",
        ".alarm.clearAfter",
        ".alarm.acceptAfter",
    ];

    /// <summary>Reads the list. Errors are returned in the result, and an invalid item does not affect the others.</summary>
    public static MonitorReading Read(ReadOnlySpan<byte> json)
    {
        var monitors = new List<MonitorSettings>();
        var refused = new List<MonitorRefusal>();
        try
        {
            using var document = JsonDocument.Parse(JsonFile.ToStrict(json));
            if (document.RootElement.ValueKind != JsonValueKind.Array)
            {
                return new([], [new("monitors", "it must be a list of monitors, such as [{ \"dataset\": \"presses\" }]")]);
            }

            foreach (var (index, item) in document.RootElement.EnumerateArray().Index())
            {
                ReadItem(item, $"monitors[{index}]", monitors, refused);
            }
        }
        catch (JsonException error)
        {
            refused.Add(new("monitors", error.Message.TrimEnd('.')));
        }

        return new(monitors, refused);
    }

    /// <summary>Returns a copy that rejects the monitors of datasets that are not collected.</summary>
    public MonitorReading For(IReadOnlyCollection<string> datasets)
    {
        var strangers = Monitors.Where(monitor => !datasets.Contains(monitor.Dataset)).ToList();
        return strangers.Count == 0
            ? this
            : new(
                [.. Monitors.Except(strangers)],
                [
                    .. Refused,
                    .. strangers.Select(monitor => new MonitorRefusal(
                        $"{monitor.Key}.dataset",
                        $"the section telemetry has no dataset '{monitor.Dataset}'"
                            + (
                                NearestName.Of(monitor.Dataset, datasets) is { } near ? $"; did you mean '{near}'?"
                                : datasets.Count > 0 ? $"; it has {string.Join(", ", datasets)}"
                                : string.Empty
                            )
                    )),
                ]
            );
    }

    /// <summary>Returns a copy that rejects the monitors whose rules name a state or field that their dataset lacks.</summary>
    internal MonitorReading Fitting(IReadOnlyList<TelemetrySettings> datasets)
    {
        var misfits = (
            from monitor in Monitors
            join dataset in datasets on monitor.Dataset equals dataset.Name
            from refusal in FixedRules.Misfits(monitor, dataset)
            select (Monitor: monitor, Refusal: refusal)
        ).ToList();
        return new(
            [.. Monitors.Except(misfits.Select(static one => one.Monitor))],
            [.. Refused, .. misfits.Select(static one => one.Refusal)]
        );
    }

    private static void ReadItem(JsonElement item, string key, List<MonitorSettings> monitors, List<MonitorRefusal> refused)
    {
        if (monitors.Count == MaximumCount)
        {
            refused.Add(new(key, $"an agent has at most {MaximumCount} monitors"));
            return;
        }

        try
        {
            var settings = item.Deserialize(MonitorJson.Default.MonitorSettings);
            MonitorRefusal[] problems = settings is null
                ? [new(key, "it must be an object")]
                : [.. Problems(settings).Select(problem => new MonitorRefusal($"{key}.{problem.Key}", problem.Why))];
            if (
                problems.Length == 0
                && JobModelOf(settings!) is { } model
                && monitors.Select(JobModelOf).OfType<string>().Append(model).Distinct().Count() > LearnedModelName.Most
            ) // Null settings count as a problem, so these are not null.
            {
                problems = [new($"{key}.model", $"an agent uses models of at most {LearnedModelName.Most} jobs")];
            }

            // Null settings count as a problem, so these are not null.
            if (problems.Length == 0 && monitors.Exists(other => other.Dataset == settings!.Dataset))
            {
                problems = [new($"{key}.dataset", $"'{settings!.Dataset}' has a monitor already")];
            }

            refused.AddRange(problems);
            if (problems.Length == 0)
            {
                settings!.Key = key; // Null settings count as a problem, so these are not null.
                monitors.Add(settings);
            }
        }
        catch (JsonException error)
        {
            var path = error.Path?.TrimStart('$') ?? string.Empty;
            refused.Add(new($"{key}{path}", s_timeKeys.Contains(path) ? NoTime(ValueAt(item, path)) : "its value is of the wrong kind"));
        }
    }

    private static string ValueAt(JsonElement item, string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(item, static (parent, name) =>
                parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var child) ? child : default
            )
            .ToString();

    private static string NoTime(string value) =>
        LacksUnit(value)
            ? $"a time needs a unit: write \"{value}s\" for seconds, or use m, h or d"
            : "its value is of the wrong kind; write a time in quotes, such as \"30s\", \"5m\", \"8h\" or \"7d\"";

    private static bool LacksUnit(string value) => value is [.., >= '0' and <= '9'] && Durations.TryParse($"{value}s", out _);

    private static string? JobModelOf(MonitorSettings settings) => settings.Model is { } model && !IsFile(model) ? model : null;

    private static bool IsFile(string model) => model.EndsWith(".onnx", StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<(string Key, string Why)> Problems(MonitorSettings settings) =>
        UnknownKeys(settings).Concat(InvalidValues(settings)).Concat(FixedRules.Problems(settings));

    private static IEnumerable<(string Key, string Why)> UnknownKeys(MonitorSettings settings)
    {
        foreach (
            var (where, keys, type) in new (string, Dictionary<string, JsonElement>?, JsonTypeInfo)[]
            {
                ("", settings.Unknown, MonitorJson.Default.MonitorSettings),
                ("alarm.", settings.Alarm.Unknown, MonitorJson.Default.AlarmSettings),
            }
        )
        {
            foreach (var key in keys?.Keys ?? Enumerable.Empty<string>())
            {
                var known = type.Properties.Where(static property => !property.IsExtensionData).Select(static property => property.Name);
                yield return (
                    $"{where}{key}",
                    NearestName.Of(key, known) is { } near ? $"there is no such key; did you mean '{near}'?" : "there is no such key"
                );
            }
        }
    }

    private static IEnumerable<(string Key, string Why)> InvalidValues(MonitorSettings settings)
    {
        if (settings.Dataset.Length == 0)
        {
            yield return ("dataset", "name a dataset of the section telemetry");
        }

        foreach (
            var (key, text, mayBeNever) in new[]
            {
                ("silentAfter", settings.SilentAfter, true),
                ("firstSilentAfter", settings.FirstSilentAfter, false),
                ("alarm.raiseAfter", settings.Alarm.RaiseAfter, false),
                ("alarm.clearAfter", settings.Alarm.ClearAfter, false),
                ("alarm.acceptAfter", settings.Alarm.AcceptAfter, true),
            }
        )
        {
            if (text is not null && LacksUnit(text))
            {
                yield return (key, NoTime(text));
            }
            else if (text is not null && !Durations.TryParse(text, out _) && !(mayBeNever && text == MonitorSettings.Never))
            {
                yield return (
                    key,
                    $"'{text}' is not a time; write one such as 30s, 5m, 8h or 7d{(mayBeNever ? $", or {MonitorSettings.Never}" : string.Empty)}"
                );
            }
        }

        if (!(settings.Alarm.FalseAlarmsPerWeek is >= LeastFalseAlarms and <= MaxFalseAlarms))
        {
            yield return (
                "alarm.falseAlarmsPerWeek",
                FormattableString.Invariant($"it must be from {LeastFalseAlarms} to {MaxFalseAlarms}")
            );
        }

        if (settings.QuestionsPerDay is < 0 or > MaxQuestions)
        {
            yield return ("questionsPerDay", $"it must be from 0 to {MaxQuestions}");
        }

        if (settings.Model is { } model && !IsFile(model) && LearnedModelName.Read(model) is null)
        {
            yield return (
                "model",
                $"'{model}' is not a model; name a job, such as machines, one version of its model, such as machines@3fa1c0de, "
                    + "or an ONNX file in the data folder, such as predictor.onnx"
            );
        }

        if (settings.Alarm.Classes?.Exists(static name => string.IsNullOrEmpty(name)) == true)
        {
            yield return ("alarm.classes", "name classes of the model");
        }

        if (settings.Alarm.Checks?.Exists(static name => CheckSet.Find(name) is null) == true)
        {
            yield return ("alarm.checks", $"name some of these checks: {string.Join(", ", CheckSet.Names.Order(StringComparer.Ordinal))}");
        }

        if (settings.Discovery is { } prefix && DiscoveryPrefix.Problem(prefix) is { } why)
        {
            yield return ("discovery", why);
        }

        if (settings.DiscoveryId is { } id && !SafeName.IsSafe(id))
        {
            yield return ("discoveryId", $"it must be a name like an agent's: 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes");
        }
    }
}

/// <summary>An invalid key in a monitor's settings.</summary>
/// <param name="Key">Its path, such as <c>monitors[0].silentAfter</c>.</param>
/// <param name="Why">What is wrong and what would be right.</param>
public sealed record MonitorRefusal(string Key, string Why);
