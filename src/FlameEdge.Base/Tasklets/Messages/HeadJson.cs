using System.Text.Json.Serialization;

namespace FlameEdge.Tasklets.Messages;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(MessageHead))]
[JsonSerializable(typeof(FormerEnd))]
internal sealed partial class HeadJson : JsonSerializerContext;
