using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>An answer or a command on disk.</summary>
internal sealed record StoredRequest(string Dataset, string Device, bool IsAnswer, byte[] Payload)
{
    /// <summary>The start of the cut during which it may have waited; null if it did not arrive just after one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? CutAt { get; init; }

    /// <summary>The kind of the request.</summary>
    [JsonIgnore]
    public LiveKind Kind => IsAnswer ? LiveKind.Answer : LiveKind.Command;
}

/// <summary>JSON of a stored request, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(StoredRequest))]
internal sealed partial class StoredRequestJson : JsonSerializerContext;
