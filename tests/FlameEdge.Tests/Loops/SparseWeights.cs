using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Tests.Loops;

/// <summary>Writes a safetensors file of zeros, which take no room on the disk.</summary>
internal static class SparseWeights
{
    /// <param name="frozen">The text that lists the frozen tensors; null for a file without one.</param>
    public static void Write(string path, TensorEntry[] tensors, string? frozen = null)
    {
        var header = TensorHeader.Of(tensors, frozen is null ? null : new Dictionary<string, string> { [TensorHeader.FrozenKey] = frozen });
        using var file = File.Create(path);
        file.Write(header.ToBytes());
        file.SetLength(file.Length + header.DataBytes);
    }
}
