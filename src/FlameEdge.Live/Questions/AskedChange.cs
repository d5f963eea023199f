using System.Globalization;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Questions;

/// <summary>The last change of a device that people were asked about, as it is stored.</summary>
/// <param name="Value">The name of the value.</param>
/// <param name="Before">Its level before.</param>
/// <param name="After">Its new level.</param>
/// <param name="From">The first window of the new level.</param>
/// <param name="To">The last window of the new level so far.</param>
/// <param name="AskedAt">The times of the questions about this change and recent earlier ones, the oldest first.</param>
internal sealed record AskedChange(
    string Value,
    double Before,
    double After,
    DateTimeOffset From,
    DateTimeOffset To,
    IReadOnlyList<DateTimeOffset> AskedAt
)
{
    /// <summary>True once the value has returned to its former level, or the change is a day old.</summary>
    public bool IsOver { get; init; }

    /// <summary>True if people have marked the change as a fault, or as unusual.</summary>
    public bool IsFault { get; init; }

    /// <summary>The id by which answers refer to the change.</summary>
    [JsonIgnore]
    public string Id => string.Create(CultureInfo.InvariantCulture, $"c{From.ToUnixTimeSeconds()}");

    /// <summary>True if the answer's period overlaps the change.</summary>
    public bool Overlaps(GivenAnswer answer) => answer.From <= To && answer.To >= From;
}
