using System.Text.Json.Serialization;
using FlameEdge.Live.HomeAssistant;

namespace FlameEdge.Live.Running;

/// <summary>The stored list of the devices and entities that an agent has published for a dataset.</summary>
/// <param name="Devices">The devices as topics' levels.</param>
/// <param name="Discovery">The prefix of their announcements; null if there are none.</param>
/// <param name="Entities">The platform of each entity that is announced, by its key.</param>
internal sealed record PostedDataset(IReadOnlyList<string> Devices, string? Discovery, Dictionary<string, string> Entities)
{
    /// <inheritdoc cref="AnnouncedEntities.Numbers"/>
    public AnnouncedNumbers? Numbers { get; init; }
}

/// <summary>Source-generated JSON for the published devices and entities, by dataset.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(Dictionary<string, PostedDataset>), TypeInfoPropertyName = "Datasets")]
internal sealed partial class PostedJson : JsonSerializerContext;
