using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Live.Journal;

/// <summary>JSON of the journal, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    Converters = [typeof(UtcSeconds)]
)]
[JsonSerializable(typeof(JournalPage))]
[JsonSerializable(typeof(JournalSegment))]
internal sealed partial class JournalJson : JsonSerializerContext;
