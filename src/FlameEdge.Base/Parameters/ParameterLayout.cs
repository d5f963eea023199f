using System.Buffers.Binary;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;

namespace FlameEdge.Parameters;

/// <summary>The purpose of a tensor.</summary>
public enum ParameterKind
{
    /// <summary>Changed by gradients.</summary>
    Trainable = 0,

    /// <summary>State that travels with the model but has no gradient, such as running statistics.</summary>
    Buffer = 1,
}

/// <summary>A tensor in the flat buffer.</summary>
/// <param name="Name">Unique within the layout.</param>
/// <param name="Shape">Dimensions, row-major; empty for a scalar.</param>
/// <param name="Offset">Index of its first value in the flat buffer.</param>
/// <param name="Kind">Trainable or buffer.</param>
public sealed record ParameterEntry(string Name, IReadOnlyList<int> Shape, int Offset, ParameterKind Kind)
{
    /// <summary>Number of values.</summary>
    public int Length { get; } = Shape.Aggregate(1, (product, dimension) => checked(product * dimension));
}

/// <summary>Names, shapes and places of a model's tensors in one buffer.</summary>
public sealed class ParameterLayout
{
    private readonly List<ParameterEntry> _variances = [];

    private ParameterLayout(ModelSignature signature, int length)
    {
        Entries = [];
        Length = length;
        Signature = signature;
    }

    private ParameterLayout(IReadOnlyList<ParameterEntry> entries)
    {
        Entries = entries;
        Length = entries.Count == 0 ? 0 : checked(entries[^1].Offset + entries[^1].Length);
        Signature = ModelSignature.Of(entries);
    }

    /// <summary>The tensors in buffer order.</summary>
    public IReadOnlyList<ParameterEntry> Entries { get; }

    /// <summary>Number of values in the buffer.</summary>
    public int Length { get; }

    /// <summary>The signature that two models must share to exchange parameters.</summary>
    public ModelSignature Signature { get; }

    /// <summary>The buffers of a model with running variances. They follow its trainable tensors.</summary>
    internal StatisticsRange Statistics =>
        _variances.Count > 0 && Entries.First(static entry => entry.Kind == ParameterKind.Buffer).Offset is var from
            ? new(from, Length - from)
            : default;

    /// <summary>Creates a layout from only a signature and a length. This is enough to add models, as a middle aggregator does.</summary>
    public static ParameterLayout Opaque(ModelSignature signature, int length) => new(signature, length);

    /// <summary>Lays tensors out one after the other.</summary>
    /// <exception cref="ArgumentException">A name occurs twice or a dimension is negative.</exception>
    public static ParameterLayout Of(IEnumerable<(string Name, IReadOnlyList<int> Shape, ParameterKind Kind)> tensors)
    {
        var entries = new List<ParameterEntry>();
        var names = new HashSet<string>(StringComparer.Ordinal);
        var offset = 0;
        foreach (var (name, shape, kind) in tensors)
        {
            if (!names.Add(name))
            {
                throw new ArgumentException($"the tensor name '{name}' occurs twice", nameof(tensors));
            }

            if (shape.Any(dimension => dimension < 0))
            {
                throw new ArgumentException($"the tensor '{name}' has a negative dimension", nameof(tensors));
            }

            var entry = new ParameterEntry(name, [.. shape], offset, kind);
            entries.Add(entry);
            offset = checked(offset + entry.Length);
        }

        return new ParameterLayout(entries);
    }

    /// <summary>Returns this layout with the buffers that are running variances. Its signature stays the same.</summary>
    /// <remarks>Aggregators keep these variances positive, and accept statistics beyond <c>rounds.largestValue</c>.</remarks>
    public ParameterLayout WithVariances(Func<string, bool> isVariance)
    {
        var layout = new ParameterLayout(Entries);
        layout._variances.AddRange(Entries.Where(entry => entry.Kind == ParameterKind.Buffer && isVariance(entry.Name)));
        return layout;
    }

    /// <summary>Replaces each negative running variance with its magnitude. Noise and stale updates can make a variance negative.</summary>
    /// <param name="values">The model's values. Further values may follow them.</param>
    public void KeepVariancesPositive(Span<float> values)
    {
        foreach (var entry in _variances)
        {
            var variances = values.Slice(entry.Offset, entry.Length);
            TensorPrimitives.Abs(variances, variances);
        }
    }

    /// <summary>Checks that a buffer has exactly the layout's length.</summary>
    /// <exception cref="ArgumentException">The length differs.</exception>
    public void RequireLength(ReadOnlySpan<float> values, [CallerArgumentExpression(nameof(values))] string? name = null)
    {
        if (values.Length != Length)
        {
            throw new ArgumentException($"the model has {Length} parameters, not {values.Length}", name);
        }
    }
}

/// <summary>Identifies names, shapes and kinds of a model's tensors. Only models with the same signature can be added.</summary>
public readonly record struct ModelSignature(string Hex)
{
    internal static ModelSignature Of(IReadOnlyList<ParameterEntry> entries)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> number = stackalloc byte[4];
        foreach (var entry in entries)
        {
            var name = Encoding.UTF8.GetBytes(entry.Name);
            Append(name.Length, number);
            hash.AppendData(name);
            Append((int)entry.Kind, number);
            Append(entry.Shape.Count, number);
            foreach (var dimension in entry.Shape)
            {
                Append(dimension, number);
            }
        }

        return new ModelSignature(Convert.ToHexStringLower(hash.GetHashAndReset()));

        void Append(int value, Span<byte> bytes)
        {
            BinaryPrimitives.WriteInt32LittleEndian(bytes, value);
            hash.AppendData(bytes);
        }
    }

    /// <inheritdoc/>
    public override string ToString() => Hex;
}
