using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.View.Serving;

namespace FlameEdge.View.Devices;

/// <summary>The source-generated JSON context for devices.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(UtcTime), typeof(FiniteNumber)]
)]
[JsonSerializable(typeof(DeviceRequest))]
[JsonSerializable(typeof(HistoryReply))]
[JsonSerializable(typeof(IReadOnlyList<ClassRow>))]
[JsonSerializable(typeof(IReadOnlyList<DeviceRow>))]
[JsonSerializable(typeof(LabelRequest))]
[JsonSerializable(typeof(List<JsonElement>))]
internal sealed partial class DeviceJson : JsonSerializerContext;
