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

    public void Write(CSource source, bool hasShortLeaves)
    {
        var tables = ReadTables();
        source.Code("/* The trees. A node n below 0 is the leaf -1 - n. A limit is the largest raw value that goes left. */");
        source.Define("TREES", tables.Roots.Length);
        source.Integers("roots", tables.Roots);
        source.Integers("left", tables.Branches.Select(static branch => branch.Left));
        source.Integers("right", tables.Branches.Select(static branch => branch.Right));
        WriteSplits(source, tables.Branches);
        WriteLeaves(source, tables.Leaves, hasShortLeaves);
        source.Code(Walk);
        source.Reserve(300);
    }

    private TreeTables ReadTables()
    {
        try
        {
            return TreeTables.OtherFormOf(trees) is { } other
                ? throw model.Unsupported($"trees with {other}")
                : new(trees, model.Outputs.Count);
        }
        catch (InvalidDataException fault)
        {
            throw model.Damaged(fault.Message);
        }
    }

    private void WriteSplits(CSource source, TreeTables.Branch[] branches)
    {
        if (branches.Any(branch => branch.Column >= model.Row.Scales.Count))
        {
            throw model.Damaged("a split names a feature that the rows lack");
        }

        var splits = Array.ConvertAll(branches, branch =>
            (branch.Column, branch.Limit, IsMissingLeft: model.Row.FillsMissing ? branch.Limit >= 0 : branch.IsMissingLeft)
        );
        var distinct = splits.Distinct().ToList();
        var places = distinct.Index().ToDictionary(static split => split.Item, static split => split.Index);
        source.Integers("splits", splits.Select(split => places[split]));
        source.Integers("columns", distinct.Select(static split => split.Column));
        source.Integers("missing", distinct.Select(static split => split.IsMissingLeft ? 1 : 0));
        source.Floats("limits", distinct.Select(split => model.Row.Scales[split.Column].RawLimit(split.Limit)));
    }

    private void WriteLeaves(CSource source, float[] leaves, bool isShort)
    {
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
}
