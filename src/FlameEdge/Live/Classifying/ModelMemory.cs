using System.Text.Json.Serialization;

namespace FlameEdge.Live.Classifying;

/// <summary>Which models of a job a monitor has used, by their files' SHA-256: what a restart must not lose.</summary>
internal sealed record ModelMemory
{
    private const int MostLeft = 16;

    /// <summary>The model as the configuration names it.</summary>
    public required string Model { get; init; }

    /// <summary>The one in use; null before the first.</summary>
    public string? Current { get; init; }

    /// <summary>The one before.</summary>
    public string? Previous { get; init; }

    /// <summary>The one that is tried beside it.</summary>
    public ModelTrial? Trial { get; init; }

    /// <summary>Those that are not used again.</summary>
    public IReadOnlyList<string> Left
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>All that are still needed.</summary>
    [JsonIgnore]
    public IEnumerable<string> Needed => new[] { Current, Previous, Trial?.Hash }.OfType<string>();

    /// <summary>Uses another one from now on.</summary>
    public ModelMemory With(string hash) =>
        hash == Previous
            ? this with
            {
                Current = hash,
                Previous = null,
                Trial = null,
                Left = LeftWith(Current),
            }
            : this with
            {
                Current = hash,
                Previous = Current,
                Trial = null,
            };

    /// <summary>Never uses the one that is tried.</summary>
    public ModelMemory WithoutTrial() => this with { Trial = null, Left = LeftWith(Trial?.Hash) };

    private IReadOnlyList<string> LeftWith(string? hash) => hash is null ? Left : [hash, .. Left.Take(MostLeft - 1)];
}

/// <summary>A model that is tried beside the one in use.</summary>
/// <param name="Hash">Its file's SHA-256.</param>
/// <param name="Until">When it is judged.</param>
internal sealed record ModelTrial(string Hash, DateTimeOffset Until);

/// <summary>JSON of it, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ModelMemory))]
internal sealed partial class ModelMemoryJson : JsonSerializerContext;
