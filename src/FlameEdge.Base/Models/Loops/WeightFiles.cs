using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Loops;

/// <summary>Saves and loads weights as safetensors files: a job's <c>model.path</c>, and its result <c>model.safetensors</c>.</summary>
public static class WeightFiles
{
    /// <summary>Writes all tensors, as float32 or int64. An existing file is replaced.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public static void Save(this IWeights weights, string path)
    {
        using var file = File.Create(path);
        Save(weights, file);
    }

    /// <summary>Loads all tensors of a file. Other tensors of the model keep their values.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be read, or has a tensor that does not fit the model.</exception>
    public static void Load(this IWeights weights, string path)
    {
        using var file = Open(path, DataFolder.Everywhere);
        RequireFit(file.Header, weights.Tensors, "the model");
        OmittedTensors.Require(file.Header, weights, "the model");
        Load(weights, file);
    }

    /// <summary>Opens a file of weights.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or not valid.</exception>
    internal static TensorFile Open(string path, DataFolder folder)
    {
        FileStream? stream = null;
        try
        {
            stream = folder.Open(path);
            return new(stream);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or PayloadException or NotSupportedException)
        {
            stream?.Dispose();
            var fault = error switch
            {
                FileNotFoundException or DirectoryNotFoundException => "does not exist; correct its path",
                PayloadException => $"is not a safetensors file: {error.Message}. Write it with flameedge.save, or in C# with Save",
                _ => $"cannot be read: {error.Message}",
            };
            throw new ModelMismatchException($"the model file '{path}' {fault}", error);
        }
    }

    /// <summary>Checks that a model has each tensor of a file.</summary>
    /// <param name="owner">The model in a message.</param>
    /// <exception cref="ModelMismatchException">A tensor is missing, or has another shape or kind of number.</exception>
    internal static void RequireFit(
        TensorHeader file,
        IReadOnlyList<WeightTensor> tensors,
        string owner,
        string remedy = "use the same network for both"
    )
    {
        var own = tensors.DistinctBy(static tensor => tensor.Name).ToDictionary(static tensor => tensor.Name, StringComparer.Ordinal);
        foreach (var entry in file.Entries)
        {
            var fault = own.GetValueOrDefault(entry.Name) switch
            {
                null => "has no tensor of this name",
                var tensor when !tensor.Shape.SequenceEqual(tensor.IsFlat ? [entry.Count] : entry.Shape) =>
                    $"has it with the shape {TensorEntry.TextOf(tensor.Shape)}",
                { IsInteger: true } when entry.Type.IsFloat => "has it with whole numbers",
                _ => null,
            };
            if (fault is not null)
            {
                throw new ModelMismatchException(
                    $"the model file has the tensor {entry.Name} with the shape {TensorEntry.TextOf(entry.Shape)}, but {owner} {fault}; "
                        + remedy
                );
            }
        }
    }

    internal static void Save(IWeights weights, Stream target)
    {
        var header = TensorHeader.Aligned(weights.Tensors.Select(EntryOf), TensorKinds.MetadataOf(weights.Tensors));
        target.Write(header.ToBytes());
        foreach (var entry in header.Entries)
        {
            target.Write(BytesOf(weights, entry));
        }
    }

    /// <summary>The values of a model's tensor, as float32 or int64.</summary>
    internal static byte[] BytesOf(IWeights weights, TensorEntry entry)
    {
        var bytes = new byte[entry.Bytes];
        if (entry.Type.IsFloat)
        {
            weights.Read(entry.Name, MemoryMarshal.Cast<byte, float>(bytes.AsSpan()));
        }
        else
        {
            weights.ReadIntegers(entry.Name, MemoryMarshal.Cast<byte, long>(bytes.AsSpan()));
        }

        return bytes;
    }

    /// <summary>A model's tensor as a file stores it.</summary>
    internal static TensorEntry EntryOf(WeightTensor tensor) =>
        new(tensor.Name, tensor.IsInteger ? TensorType.Int64 : TensorType.Float32, tensor.Shape);

    /// <summary>Loads a file that fits the model.</summary>
    /// <param name="only">The tensors to load; null for all.</param>
    internal static void Load(IWeights weights, TensorFile file, IEnumerable<TensorEntry>? only = null)
    {
        var integers = weights.Tensors.Where(static tensor => tensor.IsInteger).Select(static tensor => tensor.Name).ToHashSet();
        foreach (var entry in only ?? file.Header.Entries)
        {
            if (integers.Contains(entry.Name))
            {
                var values = new long[entry.Count];
                file.Read<long>(entry, values);
                weights.WriteIntegers(entry.Name, values);
            }
            else
            {
                var values = new float[entry.Count];
                file.Read<float>(entry, values);
                weights.Write(entry.Name, values);
            }
        }
    }
}
