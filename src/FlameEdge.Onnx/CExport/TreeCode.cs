using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.CExport;

/// <summary>Writes boosted trees as tables, and the function <c>logits</c> that follows them. Each distinct split is stored once.</summary>
internal sealed class TreeCode(ExportedModel model, NodeProto trees)
{
    private const string Walk = """
        static inline void $_logits(const float *row, float *scores)
        {
            for (int32_t k = 0; k < @_CLASSES; k++) scores[k] = 0.0f;
            for (int32_t tree = 0; tree < @_TREES; tree++) {
                int32_t node = $_roots[tree];
                while (node >= 0) {
                    const int32_t split = $_splits[node];
                    const float value = row[$_columns[split]];
                    const int is_left = isnan(value) ? $_missing[split] != 0 : value <= $_limits[split];
                    node = is_left ? $_left[node] : $_right[node];
                }
                for (int32_t k = 0; k < @_CLASSES; k++) scores[k] += (float)$_leaves[(-1 - node) * @_CLASSES + k];
            }
            for (int32_t k = 0; k < @_CLASSES; k++) scores[k] *= $_units[k];
        }
        """;

    private readonly string[] _modes = [.. (trees.Find("nodes_modes")?.Strings ?? []).Select(static mode => mode.ToStringUtf8())];

    // The number of each node in the header. Branches count up from 0, and leaves down from -1.
    private readonly Dictionary<(long Tree, long Id), int> _numbers = [];

    // The places of the branches in the operator's lists.
    private readonly List<int> _branches = [];

    public void Write(CSource source, bool hasShortLeaves)
    {
        CheckForm();
        var owners = Integers("nodes_treeids", _modes.Length);
        NumberNodes(owners);
        int[] roots = [.. owners.Distinct().Select(tree => NumberOf(tree, 0))];
        var left = Integers("nodes_truenodeids", _modes.Length);
        var right = Integers("nodes_falsenodeids", _modes.Length);
        source.Code("/* The trees. A node n below 0 is the leaf -1 - n. A limit is the largest raw value that goes left. */");
        source.Define("TREES", roots.Length);
        source.Integers("roots", roots);
        source.Integers("left", _branches.Select(at => NumberOf(owners[at], left[at])));
        source.Integers("right", _branches.Select(at => NumberOf(owners[at], right[at])));
        WriteSplits(source);
        WriteLeaves(source, hasShortLeaves);
        source.Code(Walk);
        source.Reserve(300);
    }

    private void CheckForm()
    {
        var other = Array.Find(_modes, static mode => mode is not ("LEAF" or "BRANCH_LEQ"))
            ?? (trees.Find("base_values") ?? trees.Find("post_transform") ?? trees.Find("aggregate_function"))?.Name;
        if (other is not null)
        {
            throw model.Unsupported($"trees with {other}");
        }
    }

    private void NumberNodes(long[] owners)
    {
        foreach (var (at, id) in Integers("nodes_nodeids", _modes.Length).Index())
        {
            var isLeaf = _modes[at] == "LEAF";
            if (!_numbers.TryAdd((owners[at], id), isLeaf ? _branches.Count - at - 1 : _branches.Count))
            {
                throw model.Damaged("two nodes of a tree have the same number");
            }

            if (!isLeaf)
            {
                _branches.Add(at);
            }
        }
    }

    private void WriteSplits(CSource source)
    {
        var columns = Integers("nodes_featureids", _modes.Length);
        var missing = Integers("nodes_missing_value_tracks_true", _modes.Length);
        var limits = Floats("nodes_values", _modes.Length);
        if (columns.Any(column => column >= model.Row.Scales.Count))
        {
            throw model.Damaged("a split names a feature that the rows lack");
        }

        var splits = _branches.ConvertAll(at =>
            (Column: (int)columns[at], Limit: limits[at], IsMissingLeft: model.Row.FillsMissing ? limits[at] >= 0 : missing[at] != 0)
        );
        var distinct = splits.Distinct().ToList();
        var places = distinct.Index().ToDictionary(static split => split.Item, static split => split.Index);
        source.Integers("splits", splits.Select(split => places[split]));
        source.Integers("columns", distinct.Select(static split => split.Column));
        source.Integers("missing", distinct.Select(static split => split.IsMissingLeft ? 1 : 0));
        source.Floats("limits", distinct.Select(split => model.Row.Scales[split.Column].RawLimit(split.Limit)));
    }

    private void WriteLeaves(CSource source, bool isShort)
    {
        var leaves = Leaves();
        var units = new float[model.Outputs.Count];
        if (isShort)
        {
            Array.Fill(units, float.Epsilon);
            foreach (var (at, value) in leaves.Index())
            {
                units[at % units.Length] = Math.Max(units[at % units.Length], Math.Abs(value) / short.MaxValue);
            }

            source.Integers("leaves", leaves.Select((value, at) => (int)MathF.Round(value / units[at % units.Length])));
        }
        else
        {
            Array.Fill(units, 1);
            source.Floats("leaves", leaves);
        }

        source.Floats("units", units);
    }

    // [leaves, outputs]
    private float[] Leaves()
    {
        var width = model.Outputs.Count;
        var count = (long)(_modes.Length - _branches.Count) * width;
        var owners = Integers("target_treeids", count);
        var nodes = Integers("target_nodeids", count);
        var outputs = Integers("target_ids", count);
        var leaves = new float[count];
        foreach (var (at, weight) in Floats("target_weights", count).Index())
        {
            var leaf = -1 - NumberOf(owners[at], nodes[at]);
            if (leaf < 0 || outputs[at] >= width)
            {
                throw model.Damaged("a value of the trees belongs to no leaf");
            }

            leaves[(leaf * width) + outputs[at]] += weight;
        }

        return leaves;
    }

    private int NumberOf(long tree, long id) =>
        _numbers.TryGetValue((tree, id), out var number) ? number : throw model.Damaged("a tree lacks one of its nodes");

    private long[] Integers(string name, long count) =>
        trees.Ints(name) is { } values && values.Length == count ? values : throw model.Damaged($"'{name}' does not fit the trees");

    private float[] Floats(string name, long count) =>
        trees.Find(name)?.Floats is { } values && values.Count == count && values.All(float.IsFinite)
            ? [.. values]
            : throw model.Damaged($"'{name}' does not fit the trees");
}
