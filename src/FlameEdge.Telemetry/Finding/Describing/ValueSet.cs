using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Some values of a state, as a rule of <c>when</c> names them.</summary>
/// <param name="Listed">The listed values.</param>
/// <param name="IsInverted">True if the set has all values but the listed ones.</param>
internal sealed record ValueSet(IReadOnlyList<string> Listed, bool IsInverted = false)
{
    /// <summary>The maximum number of values that a monitor accepts in a rule.</summary>
    public const int MaxListed = 256;

    /// <summary>The only value in the rule of a device that is exempt from its dataset's rule. A rule must list a value.</summary>
    public const string NoFault = "(no fault)";

    /// <summary>No value.</summary>
    public static ValueSet Empty { get; } = new([]);

    /// <summary>The rule's <c>endsAfter</c>; null for none.</summary>
    public string? EndsAfter { get; init; }

    /// <summary>A value that is not in the set.</summary>
    public string Normal =>
        IsInverted ? Listed[0]
        : Has("OFF") ? "ON"
        : "OFF";

    /// <summary>Reads a rule; null for anything else.</summary>
    public static ValueSet? Of(JsonNode? rule)
    {
        var keys = rule as JsonObject;
        return (keys?["not"] ?? keys?["is"] ?? rule) is JsonArray list
            ? new([.. list.Select(static value => value?.ToString() ?? "null")], keys?["not"] is not null)
            {
                EndsAfter = keys?["endsAfter"]?.ToString(),
            }
            : null;
    }

    /// <summary>All other values.</summary>
    public ValueSet Not() => this with { IsInverted = !IsInverted };

    /// <summary>The values of both sets; null if they contradict each other, so that no value would be normal, or are too many.</summary>
    public ValueSet? Union(ValueSet other)
    {
        var (first, second) = other.IsInverted ? (other, this) : (this, other);
        ValueSet both = first.IsInverted
            ? new([.. first.Listed.Where(value => !second.Has(value))], IsInverted: true)
            : new([.. first.Listed, .. second.Listed.Where(value => !first.Has(value))]);
        var isContradiction =
            both.Has("true") && both.Has("false") && Has("true") != Has("false") && other.Has("true") != other.Has("false");
        return isContradiction || both is { IsInverted: true, Listed: [] } or { Listed.Count: > MaxListed }
            ? null
            : both with
            {
                EndsAfter = EndsAfter ?? other.EndsAfter,
            };
    }

    /// <summary>The rule.</summary>
    public JsonNode ToJson()
    {
        JsonArray list = new([.. Listed.Select(static value => (JsonNode?)value)]);
        if (!IsInverted && EndsAfter is null)
        {
            return list;
        }

        JsonObject rule = new() { [IsInverted ? "not" : "is"] = list };
        DescribedKeys.Set(rule, EndsAfter, "endsAfter");
        return rule;
    }

    /// <inheritdoc/>
    public bool Equals(ValueSet? other) =>
        other is not null && (IsInverted, EndsAfter) == (other.IsInverted, other.EndsAfter) && Listed.SequenceEqual(other.Listed);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(IsInverted, Listed.Count);

    private bool Has(string value) => Listed.Any(one => StateText.AreSame(one, value)) != IsInverted;
}
