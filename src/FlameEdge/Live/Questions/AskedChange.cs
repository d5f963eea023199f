using System.Globalization;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Questions;

/// <summary>The last change of a device that people were asked about, as it is stored.</summary>
/// <param name="Value">The name of the value.</param>
/// <param name="Before">Its level before.</param>
/// <param name="After">Its new level.</param>
/// <param name="From">The first window of the new level.</param>
/// <param name="To">The last one so far.</param>
/// <param name="AskedAt">When this and the last changes before it were asked about, the oldest first.</param>
internal sealed record AskedChange(
    string Value,
    double Before,
    double After,
    DateTimeOffset From,
    DateTimeOffset To,
    IReadOnlyList<DateTimeOffset> AskedAt
)
{
    /// <summary>True once the value is back.</summary>
    public bool IsOver { get; init; }

    /// <summary>True if people have called it a fault, or unusual.</summary>
    public bool IsFault { get; init; }

    /// <summary>The id by which answers refer to the change.</summary>
    [JsonIgnore]
    public string Id => string.Create(CultureInfo.InvariantCulture, $"c{From.ToUnixTimeSeconds()}");

    /// <summary>Whether an answer is about a part of its time.</summary>
    public bool Overlaps(GivenAnswer answer) => answer.From <= To && answer.To >= From;
}
