using System.IO.Hashing;
using System.Text;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative;

/// <summary>The identity of a site and the format of its rows.</summary>
public sealed record SiteSetup
{
    /// <summary>The site's name in the job.</summary>
    public required string Name { get; init; }

    /// <summary>Names of the classes, in the order of the network's logits.</summary>
    public required IReadOnlyList<string> Classes { get; init; }

    /// <summary>Dimensions of one sample: [features], or [channels, height, width].</summary>
    public required IReadOnlyList<int> SampleShape { get; init; }

    /// <summary>
    /// A name for the features, their order and their normalisation. It is equal at sites whose rows have the same meaning.
    /// </summary>
    public required string Inputs { get; init; }

    /// <summary>
    /// The frozen lower layers that this site shares with others, or null. With a backbone, the site works on its features and not on
    /// samples.
    /// </summary>
    public IBackbone? Backbone { get; init; }

    /// <summary>The seed of all random numbers of this site.</summary>
    public ulong Seed { get; init; }

    /// <summary>
    /// The ids of the classes in packets. All parts of a site share this array, because a live site names its spare classes later.
    /// </summary>
    internal ulong[] LabelIds
    {
        get => field ??= [.. Classes.Select(LabelId)];
        init;
    }

    /// <summary>The site learns a class from its first row, but sends nothing that it has made from a class below this floor.</summary>
    internal RowFloor Floor { get; init; }

    /// <summary>The number of values in a row, as specialists see it.</summary>
    public int RowSize => Backbone?.FeatureCount ?? SampleShape.Aggregate(1, (product, size) => product * size);

    /// <summary>Hash of <see cref="Inputs"/>, <see cref="SampleShape"/> and the backbone.</summary>
    public ulong InputContract =>
        LabelId($"{Inputs}|{string.Join(',', SampleShape)}{(Backbone is null ? "" : $"|{Backbone.ContentHash:x16}")}");

    /// <summary>Identifies the input of this site's specialists: 0 for samples, otherwise a non-zero short hash of the backbone.</summary>
    public ushort Cut => Backbone is null ? (ushort)0 : (ushort)(1 + (Backbone.ContentHash % ushort.MaxValue));

    /// <summary>Returns a label's id in packets, which is a hash of its name.</summary>
    public static ulong LabelId(string name) => XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name));

    /// <summary>Averaging of this site's rows over squares of edge <paramref name="factor"/>; plain features are never averaged.</summary>
    public InputAveraging Averaging(int factor) =>
        Backbone is null && SampleShape is [var channels, var height, var width]
            ? new InputAveraging(channels, height, width, Math.Clamp(factor, 1, Math.Min(height, width)))
            : InputAveraging.None(RowSize);
}
