using System.Text.Json.Serialization;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Modules;

/// <summary>A tensor of a user's module. It has a <see cref="Kind"/>, a <see cref="SameAs"/> or a <see cref="Hash"/>.</summary>
/// <param name="Name">Its name in the module's <c>state_dict</c>.</param>
/// <param name="Shape">Dimensions, row-major; empty for a scalar.</param>
internal sealed record ModuleTensor(string Name, IReadOnlyList<int> Shape)
{
    /// <summary>Set if the tensor is part of the job's layout, and so travels with each round.</summary>
    public ParameterKind? Kind { get; init; }

    /// <summary>The tensor of the layout that holds the values, if the module has one tensor under two names.</summary>
    public string? SameAs { get; init; }

    /// <summary>The hash of the values, if the job does not change them.</summary>
    public string? Hash { get; init; }

    /// <summary>Those values; null if they were too large to include.</summary>
    public byte[]? Values { get; init; }

    /// <summary>True for whole numbers, such as the counter of a batch normalization.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInteger { get; init; }

    /// <summary>True if only the hash of the values is known.</summary>
    [JsonIgnore]
    public bool IsOmitted => Hash is not null && Values is null;

    /// <summary>The tensor in a safetensors file.</summary>
    public TensorEntry ToEntry() => new(Name, IsInteger ? TensorType.Int64 : TensorType.Float32, Shape);
}
