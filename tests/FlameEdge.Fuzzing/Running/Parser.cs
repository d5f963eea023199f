using FlameEdge.Fuzzing.Inputs;

namespace FlameEdge.Fuzzing.Running;

/// <summary>One way in which bytes from outside enter the product.</summary>
/// <param name="Name">Its name in the report.</param>
/// <param name="Code">Its own types and namespaces, without "FlameEdge." and separated by spaces. Its coverage is counted there.</param>
/// <param name="Seeds">Makes valid inputs.</param>
/// <param name="Read">Reads one input. It first computes the checksums that the input needs.</param>
/// <param name="Refusals">The exceptions by which it rejects an input. Any other is a finding.</param>
internal sealed record Parser(string Name, string Code, Func<IEnumerable<byte[]>> Seeds, Action<byte[]> Read, params Type[] Refusals)
{
    /// <summary>Changes a seed and keeps its syntax. Most changed bytes of JSON or protobuf only give a syntax error.</summary>
    public Func<byte[], IEnumerable<Edit>, IReadOnlyList<string>, byte[]>? Editor { get; init; }

    /// <summary>Its part of the time of its target. A parser of a few lines needs less than the others.</summary>
    public double Share { get; init; } = 1;

    /// <summary>What it may allocate whatever the size of the input.</summary>
    public long SpareBytes { get; init; } = 16 << 20;

    /// <summary>True if the type, or the type that it is nested in, is of <see cref="Code"/>.</summary>
    public bool Owns(string type) =>
        Code.Split(' ').Any(own => $"{type.Split('/', '`')[0]}.".StartsWith($"FlameEdge.{own}.", StringComparison.Ordinal));
}
