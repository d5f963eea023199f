using System.Text.Json.Serialization;

namespace FlameEdge.Live;

/// <summary>An earlier state of a device. It lasted until the next state began.</summary>
public sealed record LiveEarlierState
{
    /// <summary>When the state began.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>Class that the model named. Missing while the model was not sure.</summary>
    public string? Class { get; init; }

    /// <summary>Kind of the alarm, such as <c>silent</c> or <c>state</c>. Missing without an alarm.</summary>
    public string? Kind { get; init; }

    /// <summary>The alarm in words, without its duration.</summary>
    public string? Text { get; init; }

    /// <summary><c>true</c> if the device sent nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Silent { get; init; }

    /// <summary><c>true</c> if the device was paused.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Paused { get; init; }
}
