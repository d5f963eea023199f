using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Live.Questions;

/// <summary>The stored state of a monitor's questions. It keeps the monitor from asking too often or repeating a question.</summary>
internal sealed record QuestionMemory
{
    /// <summary>The total number of questions asked.</summary>
    public int Number { get; init; }

    /// <summary>Questions since people last answered.</summary>
    public int Unanswered { get; init; }

    /// <summary>When the last questions were asked, the oldest first.</summary>
    public DateTimeOffset[] AskedAt { get; init; } = [];

    /// <summary>The windows of the last questions.</summary>
    public float[][] Windows { get; init; } = [];
}

/// <summary>Stores the question state of a dataset.</summary>
internal sealed class QuestionStore(IStateStore state, string dataset)
{
    private const string Collection = "live_questions";

    /// <summary>Loads the state of an earlier run.</summary>
    public async Task<QuestionMemory> LoadAsync(CancellationToken cancellationToken) =>
        QuestionJson.Default.QuestionMemory.TryRead(await state.ReadAsync(Collection, dataset, cancellationToken)) ?? new();

    /// <summary>Stores the state; durable on completion.</summary>
    public async Task SaveAsync(QuestionMemory memory, CancellationToken cancellationToken) =>
        await state.CommitAsync(
            [new(Collection, dataset, JsonSerializer.SerializeToUtf8Bytes(memory, QuestionJson.Default.QuestionMemory))],
            cancellationToken
        );
}

/// <summary>Source-generated JSON for the stored question state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(QuestionMemory))]
internal sealed partial class QuestionJson : JsonSerializerContext;
