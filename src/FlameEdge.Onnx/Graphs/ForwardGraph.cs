using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs.Sizes;

namespace FlameEdge.Onnx.Graphs;

/// <summary>A forward model with checked connections: each value is produced once, before any node reads it.</summary>
internal sealed class ForwardGraph
{
    // Each round resolves the shapes that the previous round made known. Longer chains stay unresolved.
    private const int MaxRounds = 32;

    private readonly Dictionary<string, TensorProto> _initializers;
    private readonly Dictionary<string, NodeProto> _constants;
    private readonly Dictionary<string, ValueInfoProto> _stated = new(StringComparer.Ordinal);
    private GraphWriter? _writer;

    /// <summary>Checks <paramref name="model"/> and takes ownership of it. <paramref name="name"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">
    /// A value is read but never produced, a value is produced twice, or the nodes form a cycle.
    /// </exception>
    public ForwardGraph(ModelProto model, string name)
    {
        Model = model;
        Name = name;
        _initializers = Index(model.Graph, name);
        _constants = model
            .Graph.Node.Where(node => node.OpType == "Constant" && node.Output.Count == 1)
            .DistinctBy(node => node.Output[0], StringComparer.Ordinal)
            .ToDictionary(node => node.Output[0], StringComparer.Ordinal);

        // Old files list their parameters among the inputs as well; only the rest is data.
        foreach (var input in model.Graph.Input.Where(input => Initializers.ContainsKey(input.Name)).ToList())
        {
            model.Graph.Input.Remove(input);
        }

        // The shapes in the file apply to the batch of the export, so they are inferred again.
        model.Graph.ValueInfo.Clear();
        CheckWiring();
    }

    /// <summary>The model's name in error messages.</summary>
    public string Name { get; }

    /// <summary>The model, operator set 17 or newer.</summary>
    public ModelProto Model { get; }

    /// <summary>The model's graph; its nodes are in an order in which they can run.</summary>
    public GraphProto Graph => Model.Graph;

    /// <summary>The tensors stored in the model.</summary>
    public IReadOnlyDictionary<string, TensorProto> Initializers => _initializers;

    /// <summary>
    /// The outputs that a loss may read. Excludes the running statistics that a file exported for training also outputs, which no gradient
    /// changes.
    /// </summary>
    public IReadOnlyList<ValueInfoProto> LossOutputs
    {
        get
        {
            var statistics = Graph
                .Node.Where(node => node.OpType == "BatchNormalization")
                .SelectMany(node => node.Output.Skip(1))
                .ToHashSet(StringComparer.Ordinal);
            return [.. Graph.Output.Where(output => !statistics.Contains(output.Name))];
        }
    }

    /// <summary>The types and shapes of all values, inferred on first use. The sizes of the inputs must be set first.</summary>
    /// <exception cref="ModelMismatchException">The runtime found an operator, a type or a size that does not fit.</exception>
    public ValueTypes Types => field ??= Infer();

    /// <summary>The initializer or Constant tensor called <paramref name="name"/>, or null if there is none.</summary>
    public TensorProto? ConstantOf(string name) =>
        Initializers.GetValueOrDefault(name) ?? (_constants.GetValueOrDefault(name) is { } node ? Tensors.Of(node) : null);

    /// <summary>A copy of the model in which the tensors named in <paramref name="names"/> are inputs instead of constants.</summary>
    /// <remarks>As inputs they may change from run to run, and the runtime cannot fold them into anything.</remarks>
    public ModelProto WithInputs(IReadOnlyCollection<string> names)
    {
        var model = Model.Clone();
        foreach (var tensor in model.Graph.Initializer.Where(tensor => names.Contains(tensor.Name)).ToList())
        {
            model.Graph.Initializer.Remove(tensor);
            model.Graph.Input.Add(
                GraphWriter.ValueInfo(tensor.Name, (TensorProto.Types.DataType)tensor.DataType, tensor.Dims.Cast<object>())
            );
        }

        return model;
    }

    /// <summary>Adds a constant list of integers and returns its name.</summary>
    public string Store(long[] values)
    {
        var name = (_writer ??= new GraphWriter(Graph)).Integers(values).Name;
        _initializers.TryAdd(name, Graph.Initializer[^1]);
        return name;
    }

    /// <summary>Stores each tensor in place of the node that computes the value of its name.</summary>
    public void ReplaceNodes(IReadOnlyList<TensorProto> tensors)
    {
        foreach (var tensor in tensors)
        {
            _initializers.Add(tensor.Name, tensor);
            Graph.Initializer.Add(tensor);
        }

        List<NodeProto> nodes = [.. Graph.Node.Where(node => !_initializers.ContainsKey(node.Output[0]))];
        Graph.Node.Clear();
        Graph.Node.AddRange(nodes);
    }

    /// <summary>States the shape of a value that the runtime cannot infer. Returns false if this shape was stated before.</summary>
    public bool State(ValueInfoProto value)
    {
        var isNew = !value.Equals(_stated.GetValueOrDefault(value.Name));
        _stated[value.Name] = value;
        return isNew;
    }

    /// <summary>The stated shape of a value; null if there is none.</summary>
    public ValueInfoProto? StatedOf(string value) => _stated.GetValueOrDefault(value);

    private ValueTypes Infer()
    {
        var nodes = Graph.Node.Count;
        var types = new ValueTypes(this);
        for (var round = 0; round < MaxRounds && new ComputedShapes(this, types).Settle(); round++)
        {
            types = new ValueTypes(this);
        }

        SizeLimits.Check(this, types);
        if (Graph.Node.Count < nodes)
        {
            Rewriting.DropUnread(Graph);
        }

        return types;
    }

    private static Dictionary<string, TensorProto> Index(GraphProto graph, string name)
    {
        var initializers = new Dictionary<string, TensorProto>(StringComparer.Ordinal);
        foreach (var tensor in graph.Initializer)
        {
            if (!initializers.TryAdd(tensor.Name, tensor))
            {
                throw ModelFile.Damaged(name, $"the tensor '{tensor.Name}' is stored twice");
            }
        }

        return initializers;
    }

    private void CheckWiring()
    {
        var known = new HashSet<string>(Initializers.Keys, StringComparer.Ordinal);
        foreach (var input in Graph.Input)
        {
            Make(input.Name);
        }

        var later = Graph.Node.SelectMany(node => node.Output).ToHashSet(StringComparer.Ordinal);
        foreach (var node in Graph.Node)
        {
            foreach (var input in node.Input.Where(input => input.Length > 0 && !known.Contains(input)))
            {
                throw ModelFile.Damaged(
                    Name,
                    later.Contains(input)
                        ? $"{node.OpType} '{node.Name}' reads '{input}', which a later node makes"
                        : $"{node.OpType} '{node.Name}' reads '{input}', which no node makes"
                );
            }

            foreach (var output in node.Output.Where(output => output.Length > 0))
            {
                Make(output);
            }
        }

        foreach (var output in Graph.Output.Where(output => !known.Contains(output.Name)))
        {
            throw ModelFile.Damaged(Name, $"no node makes the output '{output.Name}'");
        }

        void Make(string value)
        {
            if (!known.Add(value))
            {
                throw ModelFile.Damaged(Name, $"two nodes make the value '{value}'");
            }
        }
    }
}
