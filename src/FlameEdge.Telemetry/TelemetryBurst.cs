using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Models.Telemetry;

/// <summary>How the messages of one burst are joined. Without a part's number, they are joined in the order of their arrival.</summary>
public sealed class TelemetryBurst
{
    /// <summary>Field with the number of a part. The first part has the number 0 or 1.</summary>
    public string? Part { get; set; }

    /// <summary>Level of the topic with the number of a part, counted from 0, in place of <see cref="Part"/>.</summary>
    public int? PartLevel { get; set; }

    /// <summary>Field with the count of a burst's parts. Without it, a burst is whole when it fills the window.</summary>
    public string? Parts { get; set; }

    /// <summary>Field that is equal only in the parts of one burst. Numbered parts may then come in any order.</summary>
    public string? Id { get; set; }

    /// <summary>Level of the topic with such an id, in place of <see cref="Id"/>.</summary>
    public int? IdLevel { get; set; }

    /// <summary>True if the numbers fall, so that the last part has the number 0.</summary>
    public bool CountsDown { get; set; }

    /// <summary>A longer pause ends a burst: 0.01 to 3600. By default 10 seconds for numbered parts, and 1 second for others.</summary>
    public double? PauseSeconds { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }

    /// <summary>True if each part has a number.</summary>
    internal bool IsNumbered => Part is not null || PartLevel is not null;
}
