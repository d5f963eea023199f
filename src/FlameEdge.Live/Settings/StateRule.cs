using System.Text.Json;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Settings;

/// <summary>An entry of <c>alarm.when</c>: the values of a state that are faults.</summary>
/// <param name="Field">The state.</param>
/// <param name="Values">The listed values.</param>
/// <param name="AreNormal">True if the listed values are normal, and all others are faults.</param>
internal sealed record StateRule(string Field, IReadOnlyList<string> Values, bool AreNormal)
{
    /// <summary>The maximum number of values in a rule.</summary>
    public const int MaxValues = 256;

    /// <summary>A fault ends when it has not been sent for this time; null if only a normal value ends it.</summary>
    public TimeSpan? EndsAfter { get; init; }

    /// <summary>The rule in words, such as <c>errorCode is not 0</c>.</summary>
    public string Text =>
        $"{Field} is {(AreNormal ? "not " : string.Empty)}"
        + string.Join(" or ", Values.Select(static one => one.Length == 0 ? "empty" : one))
        + (EndsAfter is { } time ? $" within {Durations.Text(time)}" : string.Empty);

    /// <summary>Reads <c>[true]</c>, <c>{"not":[0]}</c> or <c>{"is":[true],"endsAfter":"30s"}</c>; null for any other form.</summary>
    public static StateRule? Read(string field, JsonElement rule)
    {
        var list = rule;
        var endsAfter = EndOf(rule);
        var hasKeys = rule.ValueKind == JsonValueKind.Object && rule.GetPropertyCount() == (endsAfter is null ? 1 : 2);
        var areNormal = hasKeys && !rule.TryGetProperty("is", out list) && rule.TryGetProperty("not", out list);
        var isValid =
            list.ValueKind == JsonValueKind.Array
            && list.GetArrayLength() is > 0 and <= MaxValues
            && list.EnumerateArray().All(static value => value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object));
        return isValid ? new(field, [.. list.EnumerateArray().Select(StateText.Of)], areNormal) { EndsAfter = endsAfter } : null;
    }

    /// <summary>Whether a value is a fault; null if the device does not know its state.</summary>
    public bool? IsFault(string text)
    {
        if (Values.Any(value => StateText.AreSame(value, text)))
        {
            return !AreNormal;
        }

        return StateText.IsMissing(text) ? null : AreNormal;
    }

    private static TimeSpan? EndOf(JsonElement rule) =>
        rule.ValueKind == JsonValueKind.Object
        && rule.TryGetProperty("endsAfter", out var text)
        && Durations.TryParse(text.ToString(), out var time)
        && time > TimeSpan.Zero
            ? time
            : null;
}
