using System.Text.Json.Serialization;

namespace FlameEdge.Live.History;

/// <summary>JSON of the history, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ChangesOfDay))]
[JsonSerializable(typeof(HistoryPart))]
[JsonSerializable(typeof(HourIndex))]
[JsonSerializable(typeof(HoursOfDay))]
[JsonSerializable(typeof(string[]))]
internal sealed partial class HistoryJson : JsonSerializerContext;
