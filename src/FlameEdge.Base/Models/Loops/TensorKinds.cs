using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Loops;

/// <summary>The metadata in which a file of weights lists its frozen tensors and its buffers, each as a JSON list of names.</summary>
internal static class TensorKinds
{
    public const string BuffersKey = "flameedge.buffers";

    /// <summary>The metadata for a model's tensors; empty if none is frozen or a buffer.</summary>
    public static Dictionary<string, string> MetadataOf(IReadOnlyList<WeightTensor> tensors) =>
        tensors.Any(static tensor => tensor.IsFrozen || tensor.IsBuffer)
            ? new(StringComparer.Ordinal)
            {
                [TensorHeader.FrozenKey] = TextOf(tensors.Where(static tensor => tensor.IsFrozen)),
                [BuffersKey] = TextOf(tensors.Where(static tensor => tensor.IsBuffer)),
            }
            : new(StringComparer.Ordinal);

    /// <summary>The names under a key; null if the file has no such list.</summary>
    /// <exception cref="ModelMismatchException">The list is damaged.</exception>
    public static HashSet<string>? NamesOf(TensorHeader file, string key)
    {
        try
        {
            return JsonSerializer
                .Deserialize(file.Metadata.GetValueOrDefault(key, "null"), TensorKindsJson.Default.StringArray)
                ?.OfType<string>()
                .ToHashSet(StringComparer.Ordinal);
        }
        catch (JsonException error)
        {
            throw new ModelMismatchException($"the model file's {key} is not a list of names; write the file again", error);
        }
    }

    private static string TextOf(IEnumerable<WeightTensor> tensors) =>
        JsonSerializer.Serialize(tensors.Select(static tensor => tensor.Name).ToArray(), TensorKindsJson.Default.StringArray);
}

/// <summary>The source-generated JSON context for <see cref="TensorKinds"/>.</summary>
[JsonSerializable(typeof(string[]))]
internal sealed partial class TensorKindsJson : JsonSerializerContext;
