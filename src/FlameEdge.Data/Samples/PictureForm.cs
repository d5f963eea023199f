using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>How a picture's file becomes bytes.</summary>
/// <param name="Shape">The channels, 1 or 3, and the height and width.</param>
/// <param name="Bits">The bits that a picture of 16 bits uses; null for all.</param>
/// <param name="Rules">The rules by which it is shrunk.</param>
internal sealed record PictureForm(IReadOnlyList<int> Shape, int? Bits = null, ReadingRules Rules = default)
{
    /// <summary>The bytes of one picture.</summary>
    public long Bytes => (long)Shape[0] * Shape[1] * Shape[2];

    /// <summary>A cache key.</summary>
    public string Key => $"{string.Join(' ', Shape)} {Bits} {Rules.ShrinksLikePillow}";
}
