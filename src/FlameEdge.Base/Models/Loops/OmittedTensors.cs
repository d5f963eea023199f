using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Loops;

/// <summary>Large frozen tensors stay on a fleet's gateways. A model file then has only their hashes, in its metadata.</summary>
internal static class OmittedTensors
{
    /// <summary>The key of a JSON object with the hash of each such tensor, by name.</summary>
    public const string Key = "flameedge.omitted";

    private const int HashBytes = 16;

    /// <summary>The hash of a tensor's values, as float32 or int64.</summary>
    public static string HashOf(ReadOnlySpan<byte> values) => Convert.ToHexStringLower(SHA256.HashData(values).AsSpan(0, HashBytes));

    /// <summary>The same hash of a tensor in a file, which is read in pieces.</summary>
    public static string HashOf(TensorFile file, TensorEntry entry) =>
        entry.Type.IsFloat ? HashAs<float>(file, entry) : HashAs<long>(file, entry);

    public static string TextOf(Dictionary<string, string> hashes) =>
        JsonSerializer.Serialize(hashes, OmittedJson.Default.DictionaryStringString);

    /// <summary>The hashes that a file has in place of tensors.</summary>
    /// <exception cref="ModelMismatchException">The list is damaged.</exception>
    public static Dictionary<string, string> Of(TensorHeader file)
    {
        try
        {
            return JsonSerializer.Deserialize(file.Metadata.GetValueOrDefault(Key, "{}"), OmittedJson.Default.DictionaryStringString) ?? [];
        }
        catch (JsonException error)
        {
            throw new ModelMismatchException($"the model file's {Key} is damaged; fetch the file again", error);
        }
    }

    /// <summary>Checks that a model already has the values that a file leaves out.</summary>
    /// <param name="owner">The model in a message.</param>
    /// <exception cref="ModelMismatchException">A tensor is missing or has other values.</exception>
    public static void Require(TensorHeader file, IWeights weights, string owner)
    {
        var own = weights.Tensors.ToLookup(static tensor => tensor.Name, StringComparer.Ordinal);
        foreach (var (name, hash) in Of(file))
        {
            if (own[name].FirstOrDefault() is not { } tensor || HashOf(WeightFiles.BytesOf(weights, WeightFiles.EntryOf(tensor))) != hash)
            {
                throw new ModelMismatchException(
                    $"the model file leaves out the frozen tensor {name}, and {owner} does not have the values that the job used; "
                        + "load them first, or name them in the job's model.path, so that its result has them"
                );
            }
        }
    }

    private static string HashAs<T>(TensorFile file, TensorEntry entry)
        where T : struct, INumberBase<T>
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var count = entry.Count;
        var piece = new T[Math.Min(count, TensorFile.PieceBytes / sizeof(long))];
        for (var at = 0; at < count; at += piece.Length)
        {
            var part = piece.AsSpan(0, Math.Min(piece.Length, count - at));
            file.Read(entry with { Offset = entry.Offset + ((long)at * entry.Type.Size) }, part);
            hash.AppendData(MemoryMarshal.AsBytes(part));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(0, HashBytes));
    }
}

/// <summary>The source-generated JSON context for <see cref="OmittedTensors"/>.</summary>
[JsonSerializable(typeof(Dictionary<string, string>))]
internal sealed partial class OmittedJson : JsonSerializerContext;
