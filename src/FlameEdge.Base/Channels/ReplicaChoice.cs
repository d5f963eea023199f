using System.Text.Json.Serialization;

namespace FlameEdge.Channels;

/// <summary>Which of several aggregators a worker sends its updates to.</summary>
/// <param name="With">The aggregator.</param>
/// <param name="Given">The last update that the worker sent.</param>
public sealed record ReplicaChoice(
    string With,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] GivenUpdate? Given = null
)
{
    private const int LongestName = 64;

    /// <summary>True if all names have a valid length. The value comes from the network, so it must be checked.</summary>
    [JsonIgnore]
    public bool IsUsable => IsName(With) && (Given is null || (IsName(Given.To) && IsName(Given.Run)));

    private static bool IsName(string? text) => text is { Length: > 0 and <= LongestName };
}

/// <summary>The last update that a worker sent. No other aggregator gets one for the same round.</summary>
/// <param name="To">The aggregator that received it.</param>
/// <param name="Run">Name of the run.</param>
/// <param name="Round">Number of the round.</param>
public sealed record GivenUpdate(string To, string Run, int Round);
