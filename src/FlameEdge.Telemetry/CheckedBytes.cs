using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry;

/// <summary>Stored bytes, with the number of their layout and their checksum.</summary>
internal sealed record CheckedBytes(int Layout, ulong Sum, byte[]? Bytes);

/// <summary>JSON of stored bytes, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(CheckedBytes))]
internal sealed partial class CheckedBytesJson : JsonSerializerContext;
