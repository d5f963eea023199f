using FlameEdge.Onnx.Format;
using Google.Protobuf.Collections;

namespace FlameEdge.Onnx.Graphs;

/// <summary>The trees of a node as flat tables. Branches have numbers from 0 up, and the node n below 0 is the leaf −1 − n.</summary>
/// <remarks>The node must have passed <see cref="TreeChecks"/>, and have no <see cref="OtherFormOf"/>.</remarks>
internal sealed class TreeTables
{
    private readonly NodeProto _node;
    private readonly Dictionary<(long Tree, long Id), int> _numbers = [];

    /// <exception cref="InvalidDataException">The node's lists do not fit each other.</exception>
    public TreeTables(NodeProto node, int outputs)
    {
        _node = node;
        var modes = node.Find("nodes_modes")?.Strings ?? [];
        var owners = Integers("nodes_treeids", modes.Count);
        List<int> places = [];
        foreach (var (at, id) in Integers("nodes_nodeids", modes.Count).Index())
        {
            var isLeaf = modes[at].Span.SequenceEqual("LEAF"u8);
            if (!_numbers.TryAdd((owners[at], id), isLeaf ? places.Count - at - 1 : places.Count))
            {
                throw new InvalidDataException("two nodes of a tree have the same number");
            }

            if (!isLeaf)
            {
                places.Add(at);
            }
        }

        var columns = Integers("nodes_featureids", modes.Count);
        var limits = Floats("nodes_values", modes.Count);
        var missing = Integers("nodes_missing_value_tracks_true", modes.Count);
        var left = Integers("nodes_truenodeids", modes.Count);
        var right = Integers("nodes_falsenodeids", modes.Count);
        Roots = [.. owners.Distinct().Select(tree => NumberOf(tree, 0))];
        Branches = [.. places.Select(BranchAt)];
        Leaves = ReadLeaves(modes.Count - places.Count, outputs);

        Branch BranchAt(int at) =>
            new((int)columns[at], limits[at], missing[at] != 0, NumberOf(owners[at], left[at]), NumberOf(owners[at], right[at]));
    }

    /// <summary>The first node of each tree.</summary>
    public int[] Roots { get; }

    public Branch[] Branches { get; }

    /// <summary>[leaves, outputs]: what each leaf adds.</summary>
    public float[] Leaves { get; }

    /// <summary>The name of a mode or an attribute that our own trees never have; null if there is none.</summary>
    public static string? OtherFormOf(NodeProto node) =>
        (node.Find("nodes_modes")?.Strings ?? [])
            .FirstOrDefault(static mode => !mode.Span.SequenceEqual("LEAF"u8) && !mode.Span.SequenceEqual("BRANCH_LEQ"u8))
            ?.ToStringUtf8()
        ?? (node.Find("base_values") ?? node.Find("post_transform") ?? node.Find("aggregate_function"))?.Name;

    private float[] ReadLeaves(int count, int outputs)
    {
        var owners = Integers("target_treeids", (long)count * outputs);
        var nodes = Integers("target_nodeids", owners.Count);
        var targets = Integers("target_ids", owners.Count);
        var weights = Floats("target_weights", owners.Count);
        var leaves = new float[weights.Count];
        for (var at = 0; at < leaves.Length; at++)
        {
            var leaf = -1 - NumberOf(owners[at], nodes[at]);
            if (leaf < 0 || targets[at] >= outputs)
            {
                throw new InvalidDataException("a value of the trees belongs to no leaf");
            }

            leaves[(leaf * outputs) + targets[at]] += weights[at];
        }

        return leaves;
    }

    private int NumberOf(long tree, long id) =>
        _numbers.TryGetValue((tree, id), out var number) ? number : throw new InvalidDataException("a tree lacks one of its nodes");

    private RepeatedField<long> Integers(string name, long count) =>
        _node.Find(name)?.Ints is { } values && values.Count == count ? values : throw Unfit(name);

    private RepeatedField<float> Floats(string name, long count) =>
        _node.Find(name)?.Floats is { } values && values.Count == count && values.All(float.IsFinite) ? values : throw Unfit(name);

    private static InvalidDataException Unfit(string name) => new($"'{name}' does not fit the trees");

    /// <summary>A row goes left if its value in the column is at most the limit.</summary>
    public readonly record struct Branch(int Column, float Limit, bool IsMissingLeft, int Left, int Right);
}
