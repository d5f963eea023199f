using System.Text.Json;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Settings;

/// <summary>An entry of <c>alarm.when</c>: the values of a state that are faults.</summary>
/// <param name="Field">The state.</param>
/// <param name="Values">The listed values.</param>
/// <param name="AreNormal">True if the listed values are normal, and all others are faults.</param>
internal sealed record StateRule(string Field, IReadOnlyList<string> Values, bool AreNormal)
{
    /// <summary>The maximum number of values in a rule.</summary>
    public const int MaxValues = 256;

    /// <summary>The rule in words, such as <c>errorCode is not 0</c>.</summary>
    public string Text =>
        $"{Field} is {(AreNormal ? "not " : string.Empty)}"
        + string.Join(" or ", Values.Select(static one => one.Length == 0 ? "empty" : one));

    /// <summary>Reads <c>[true]</c> or <c>{"not":[0]}</c>; null for any other form.</summary>
    public static StateRule? Read(string field, JsonElement rule)
    {
        var list = rule;
        var areNormal = rule.ValueKind == JsonValueKind.Object && rule.GetPropertyCount() == 1 && rule.TryGetProperty("not", out list);
        var isValid =
            list.ValueKind == JsonValueKind.Array
            && list.GetArrayLength() is > 0 and <= MaxValues
            && list.EnumerateArray().All(static value => value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object));
        return isValid ? new(field, [.. list.EnumerateArray().Select(StateText.Of)], areNormal) : null;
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
}
