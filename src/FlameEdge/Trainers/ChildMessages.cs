using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Models.Loops;

namespace FlameEdge.Trainers;

/// <summary>What a child gets in its environment.</summary>
/// <param name="Data">The full path of its dataset, or null.</param>
/// <param name="Settings">The job's settings.</param>
internal sealed record ChildSite(string? Data, JsonElement Settings);

/// <summary>A child's first message.</summary>
/// <param name="Protocol">The version of these messages.</param>
/// <param name="Rows">The number of rows that it learns from.</param>
/// <param name="CanEvaluate">True if it scores models.</param>
/// <param name="Group">Its process group; 0 on a system without groups.</param>
/// <param name="Shapes">The shape of each tensor of its model.</param>
/// <param name="Integers">The names of the tensors with whole numbers or truth values.</param>
internal sealed record ChildHello(
    int Protocol,
    long Rows,
    bool CanEvaluate,
    int Group,
    Dictionary<string, int[]?> Shapes,
    HashSet<string> Integers
)
{
    /// <summary>The version that <c>flameedge.py</c> names too.</summary>
    public const int Version = 1;
}

/// <summary>A request to a child. Only <c>train</c> has the members of a round.</summary>
/// <param name="Do"><c>save</c>, <c>load</c>, <c>train</c>, <c>evaluate</c> or <c>end</c>.</param>
internal sealed record ChildRequest(string Do)
{
    /// <summary>The tensors whose hashes the answer to the first <c>load</c> has.</summary>
    public string[]? Frozen { get; init; }

    public int Number { get; init; }

    public int Seed { get; init; }

    public double LearningRate { get; init; }

    public int Epochs { get; init; }

    public int? BatchSize { get; init; }

    public double Proximal { get; init; }
}

/// <summary>A child's answer to a request.</summary>
/// <param name="Numbers">What it reports; null stands for a number that is not finite.</param>
/// <param name="HasReadProximal">True if its loop has read the round's proximal.</param>
/// <param name="Read">The names of the round's other settings that its loop has read.</param>
internal sealed record ChildAnswer(Dictionary<string, double?> Numbers, bool HasReadProximal = false, HashSet<string>? Read = null)
{
    /// <summary>The hashes of the frozen tensors that <c>load</c> has named.</summary>
    public Dictionary<string, string>? Hashes { get; init; }

    /// <summary>A frozen tensor that the round has changed.</summary>
    public string? Changed { get; init; }

    /// <summary>The settings of <see cref="Read"/>; null without it.</summary>
    public RoundSettings? ReadSettings() =>
        Read is null
            ? null
            : (Read.Contains("learning_rate") ? RoundSettings.LearningRate : RoundSettings.None)
                | (Read.Contains("epochs") ? RoundSettings.Epochs : RoundSettings.None)
                | (Read.Contains("batch_size") ? RoundSettings.BatchSize : RoundSettings.None);
}

/// <summary>Source-generated JSON for the messages between a worker and its child.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(ChildSite))]
[JsonSerializable(typeof(ChildHello))]
[JsonSerializable(typeof(ChildRequest))]
[JsonSerializable(typeof(ChildAnswer))]
internal sealed partial class ChildJson : JsonSerializerContext;
