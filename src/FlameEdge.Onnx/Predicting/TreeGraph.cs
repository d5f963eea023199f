using System.Text;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Boosted trees as a forward model: one node from standardized rows to logits.</summary>
/// <remarks>The file leaves out unfinished trees, nodes without a split, and the branches behind them that no row reaches.</remarks>
/// <seealso href="https://onnx.ai/onnx/operators/onnx_aionnxml_TreeEnsembleRegressor.html"/>
internal sealed class TreeGraph
{
    // A predictor keeps the name of its network's graph.
    private const string Name = "flame-edge";

    // The last version of ai.onnx.ml that has the operator, and the version of the format that was released with it.
    private const int TreeOpset = 3;
    private const int FormatVersion = 8;
    private const int Opset = 17;
    private const string Logits = "logits";

    private readonly List<TreeNode> _nodes = [];
    private readonly List<(int Node, int Output, float Value)> _weights = [];

    /// <summary>
    /// Builds the model for samples of <paramref name="sampleShape"/>. The caller must have checked <paramref name="trees"/>.
    /// </summary>
    public static ModelProto Of(TreeModel trees, IReadOnlyList<int> sampleShape)
    {
        var graph = new GraphProto { Name = Name };
        var writer = new GraphWriter(graph);
        var samples = writer.Input("input", DataType.Float, ["N", .. sampleShape.Cast<object>()]);
        var rows = sampleShape.Count == 1 ? samples : writer.Op("Flatten", [samples], Attributes.Of("axis", 1));
        writer.Op(TreeChecks.Operator, [rows], new TreeGraph().AttributesOf(trees));
        graph.Node[^1].Domain = PredictorGraph.MlDomain;
        graph.Node[^1].Output[0] = Logits;
        graph.Output.Add(GraphWriter.ValueInfo(Logits, DataType.Float, ["N", trees.Shape.Outputs]));

        var model = new ModelProto
        {
            IrVersion = FormatVersion,
            ProducerName = "FlameEdge",
            Graph = graph,
        };
        model.OpsetImport.Add(new OperatorSetIdProto { Version = Opset });
        model.OpsetImport.Add(new OperatorSetIdProto { Domain = PredictorGraph.MlDomain, Version = TreeOpset });
        return model;
    }

    /// <summary>A checked predictor with <see cref="TreeSums"/> in place of its trees; null if it has none that a job has grown.</summary>
    public static ModelProto? WithOwnOperator(byte[] predictor)
    {
        // Parsing would copy all weights of a network.
        if (predictor.AsSpan().IndexOf(Encoding.UTF8.GetBytes(TreeChecks.Operator)) < 0)
        {
            return null;
        }

        var model = ModelProto.Parser.ParseFrom(predictor);
        return model.Graph?.Name == Name && TreeSums.TryReplace(model.Graph) ? model : null;
    }

    private AttributeProto[] AttributesOf(TreeModel trees)
    {
        for (var tree = 0; tree < trees.Finished; tree++)
        {
            Append(trees, tree, 0, _nodes.Count);
        }

        // The operator needs at least one tree.
        if (trees.Finished == 0)
        {
            AppendLeaf(new(0, 0), new float[trees.Shape.Outputs]);
        }

        return
        [
            Attributes.Of("n_targets", trees.Shape.Outputs),
            Attributes.Of("nodes_treeids", _nodes.Select(node => (long)node.Tree)),
            Attributes.Of("nodes_nodeids", _nodes.Select(node => (long)node.Id)),
            Attributes.Of("nodes_modes", _nodes.Select(node => node.Left == 0 ? "LEAF" : "BRANCH_LEQ")),
            Attributes.Of("nodes_featureids", _nodes.Select(node => (long)node.Feature)),
            Attributes.OfFloats("nodes_values", _nodes.Select(node => node.Limit)),
            Attributes.Of("nodes_truenodeids", _nodes.Select(node => (long)node.Left)),
            Attributes.Of("nodes_falsenodeids", _nodes.Select(node => (long)node.Right)),
            // A missing value takes the same branch as the mean, which is zero.
            Attributes.Of("nodes_missing_value_tracks_true", _nodes.Select(node => node.Limit > 0 ? 1L : 0)),
            Attributes.Of("target_treeids", _weights.Select(weight => (long)_nodes[weight.Node].Tree)),
            Attributes.Of("target_nodeids", _weights.Select(weight => (long)_nodes[weight.Node].Id)),
            Attributes.Of("target_ids", _weights.Select(weight => (long)weight.Output)),
            Attributes.OfFloats("target_weights", _weights.Select(weight => weight.Value)),
        ];
    }

    // Appends a node and its subtree, and returns the node's id. Ids count from 'root', the list index of the tree's root.
    private int Append(TreeModel trees, int tree, int node, int root)
    {
        var shape = trees.Shape;
        var place = _nodes.Count;
        var appended = new TreeNode(tree, place - root);
        if (node >= shape.Nodes)
        {
            AppendLeaf(appended, trees.Leaves(tree).Slice((node - shape.Nodes) * shape.Outputs, shape.Outputs));
            return appended.Id;
        }

        var (feature, bin) = trees.Split(tree, node);
        if (!TreeBins.Splits(bin))
        {
            return Append(trees, tree, (2 * node) + 1, root);
        }

        _nodes.Add(appended);
        var left = Append(trees, tree, (2 * node) + 1, root);
        var right = Append(trees, tree, (2 * node) + 2, root);
        _nodes[place] = appended with { Feature = feature, Limit = TreeBins.Limits[bin], Left = left, Right = right };
        return appended.Id;
    }

    private void AppendLeaf(TreeNode leaf, ReadOnlySpan<float> values)
    {
        for (var output = 0; output < values.Length; output++)
        {
            _weights.Add((_nodes.Count, output, values[output]));
        }

        _nodes.Add(leaf);
    }

    // In a leaf, all members except Tree and Id are zero.
    private readonly record struct TreeNode(int Tree, int Id, int Feature = 0, float Limit = 0, int Left = 0, int Right = 0);
}
