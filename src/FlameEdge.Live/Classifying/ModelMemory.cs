using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Live.Classifying;

/// <summary>The stored record of the models that a monitor has used. Each is named by its file's SHA-256.</summary>
internal sealed record ModelMemory
{
    private const int MaxLeft = 16;

    // The verdicts share a retained message with the model's description.
    private const int MaxVerdicts = 3;
    private const int LongestReason = 200;

    /// <summary>The model as the configuration names it.</summary>
    public required string Model { get; init; }

    /// <summary>The model in use; null before the first.</summary>
    public string? Current { get; init; }

    /// <summary>The previous model.</summary>
    public string? Previous { get; init; }

    /// <summary>The model on trial.</summary>
    public ModelTrial? Trial { get; init; }

    /// <summary>The models that have failed their trial, and get no other.</summary>
    public IReadOnlyList<string> Left
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>How the last trials have ended, the newest first.</summary>
    public IReadOnlyList<StoredVerdict> Verdicts
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>The models whose files are still needed.</summary>
    [JsonIgnore]
    public IEnumerable<string> Needed => new[] { Current, Previous, Trial?.Hash }.OfType<string>();

    /// <summary>Returns the record after a change to another model.</summary>
    public ModelMemory With(string hash) =>
        this with
        {
            Current = hash,
            Previous = Current,
            Trial = null,
            Left = [.. Left.Where(left => left != hash)],
        };

    /// <summary>Returns the record without any trace of these models, so that each is new if it is offered again.</summary>
    public ModelMemory Without(IReadOnlyCollection<string?> hashes) =>
        this with
        {
            Current = hashes.Contains(Current) ? null : Current,
            Previous = hashes.Contains(Previous) ? null : Previous,
            Trial = hashes.Contains(Trial?.Hash) ? null : Trial,
            Left = [.. Left.Where(left => !hashes.Contains(left))],
            Verdicts = [.. Verdicts.Where(verdict => !hashes.Contains(verdict.Hash))],
        };

    /// <summary>Returns the record after the model on trial is rejected.</summary>
    public ModelMemory WithoutTrial() => this with { Trial = null, Left = LeftWith(Trial?.Hash) };

    /// <summary>Returns the record with a new verdict.</summary>
    public ModelMemory With(StoredVerdict verdict) =>
        this with
        {
            Verdicts =
            [
                verdict with
                {
                    Why = RetainedForm.Cut(verdict.Why, LongestReason),
                },
                .. Verdicts.Where(known => known.Hash != verdict.Hash).Take(MaxVerdicts - 1),
            ],
        };

    private IReadOnlyList<string> LeftWith(string? hash) => hash is null ? Left : [hash, .. Left.Take(MaxLeft - 1)];
}

/// <summary>A model that is tried beside the one in use.</summary>
/// <param name="Hash">Its file's SHA-256.</param>
/// <param name="Until">When it is judged.</param>
internal sealed record ModelTrial(string Hash, DateTimeOffset Until);

/// <summary>Source-generated JSON for a monitor's record of models.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ModelMemory))]
internal sealed partial class ModelMemoryJson : JsonSerializerContext;
