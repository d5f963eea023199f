using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Settings;

/// <summary>Checks a monitor's <c>alarm.when</c> and <c>limits</c>.</summary>
internal static class FixedRules
{
    /// <summary>The valid rules of <c>alarm.when</c>.</summary>
    public static IEnumerable<StateRule> StatesOf(MonitorSettings settings) => RulesIn(settings.Alarm.When);

    /// <summary>The valid rules of a key <c>when</c>.</summary>
    public static IEnumerable<StateRule> RulesIn(Dictionary<string, JsonElement>? when) =>
        (when ?? []).Select(static rule => StateRule.Read(rule.Key, rule.Value)).OfType<StateRule>();

    /// <summary>The mistakes in the form of both keys.</summary>
    public static IEnumerable<(string Key, string Why)> Problems(MonitorSettings settings)
    {
        foreach (var (key, _, _) in AllRules(settings).Where(static rule => StateRule.Read(rule.Field, rule.Json) is null))
        {
            yield return (
                key,
                $"list 1 to {StateRule.MaxValues} values that raise an alarm, such as [true] or [\"FAULT\"], "
                    + "or the normal ones as {\"not\": [0]}. "
                    + "For a sensor that never sends the end, write {\"is\": [true], \"endsAfter\": \"30s\"}"
            );
        }

        var fields = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, limit) in (settings.Limits ?? []).Index())
        {
            if (ProblemOf(limit, fields) is { } why)
            {
                yield return ($"limits[{index}]", why);
            }
        }
    }

    /// <summary>The states and fields that a monitor names and its dataset lacks.</summary>
    public static IEnumerable<(string Key, string Why)> Misfits(MonitorSettings settings, TelemetrySettings dataset)
    {
        var states = AllRules(settings).Select(rule => (rule.Key, Why: Missing(rule.Field, dataset.States ?? [], "states")));
        List<string> limited = [.. dataset.Fields, .. VelocitiesOf(dataset.Fields, dataset.Features)];
        var limits = (settings.Limits ?? []).Select(
            (limit, at) => (Key: $"limits[{at}].field", Why: MissingForLimit(limit.Field, limited))
        );
        return from one in states.Concat(limits) where one.Why is not null select (one.Key, one.Why);
    }

    /// <summary>The names of the fields' velocities; empty without that feature.</summary>
    public static IEnumerable<string> VelocitiesOf(IEnumerable<string> fields, IReadOnlyList<string> features) =>
        features.Contains(WindowSpec.Velocity) ? fields.Select(static field => $"{field} {WindowSpec.Velocity}") : [];

    /// <summary>Explains a name that can have no limit; null if it can.</summary>
    /// <param name="names">The dataset's fields and velocities.</param>
    public static string? MissingForLimit(string name, IReadOnlyList<string> names) =>
        !names.Contains(name) && names.Any(field => name == $"{field} {WindowSpec.Velocity}")
            ? $"{ReceivedText.Quote(name)} is not computed; set the dataset's 'accelerationUnit', and add velocity to its 'features'"
            : Missing(name, names, "fields");

    /// <summary>Explains a name that is not in a list of the dataset; null if it is there.</summary>
    public static string? Missing(string name, IReadOnlyList<string> names, string key)
    {
        if (names.Contains(name))
        {
            return null;
        }

        var advice = NearestName.Of(name, names) is { } near ? $"did you mean '{near}'?" : "add it there, or name another one";
        return $"{ReceivedText.Quote(name)} is not in the dataset's '{key}'; {advice}";
    }

    private static IEnumerable<(string Key, string Field, JsonElement Json)> AllRules(MonitorSettings settings) =>
        from rules in (settings.Devices ?? [])
            .Select(static device => (Owner: $"devices.{device.Key}", device.Value.When))
            .Prepend((Owner: "alarm", settings.Alarm.When))
        from rule in rules.When ?? []
        select ($"{rules.Owner}.when.{rule.Key}", rule.Key, rule.Value);

    private static string? ProblemOf(LimitSettings limit, HashSet<string> earlier) =>
        limit switch
        {
            { Field: "" } or { Above: null, Below: null } => "write a limit such as {\"field\": \"oil\", \"above\": 80}",
            _ when !earlier.Add(limit.Field) => $"'{limit.Field}' has a limit already; write 'above' and 'below' into one",
            _ => FieldLimit.Of(limit).Problem,
        };
}
