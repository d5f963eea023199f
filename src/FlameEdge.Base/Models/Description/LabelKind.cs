using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>The kind of labels in a dataset.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<LabelKind>))]
public enum LabelKind
{
    /// <summary>Names of classes.</summary>
    [JsonStringEnumMemberName("names")]
    Names,

    /// <summary>Numbers of classes, counted from 0.</summary>
    [JsonStringEnumMemberName("numbers")]
    Numbers,

    /// <summary>A measured value, cut into bands.</summary>
    [JsonStringEnumMemberName("bands")]
    Bands,

    /// <summary>A measured value that the model predicts as a number.</summary>
    [JsonStringEnumMemberName("measured")]
    Measured,
}
