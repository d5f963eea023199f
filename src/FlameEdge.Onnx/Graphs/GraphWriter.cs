using System.Globalization;
using FlameEdge.Onnx.Format;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Appends nodes, constants and inputs to a graph and gives each a unique name.</summary>
internal sealed class GraphWriter
{
    private readonly GraphProto _graph;
    private readonly HashSet<string> _names;
    private readonly Dictionary<string, int> _numbers;
    private readonly Dictionary<string, Value> _constants = new(StringComparer.Ordinal);

    public GraphWriter(GraphProto graph)
    {
        _graph = graph;
        _numbers = new(StringComparer.Ordinal);
        _names = graph
            .Initializer.Select(tensor => tensor.Name)
            .Concat(graph.Input.Select(input => input.Name))
            .Concat(graph.Node.SelectMany(node => node.Output.Append(node.Name)))
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Writes the body of a loop in the graph of <paramref name="outer"/>. The body can read the values of that graph.</summary>
    public GraphWriter(GraphProto body, GraphWriter outer)
    {
        _graph = body;
        _names = outer._names;
        _numbers = outer._numbers;
        Precision = outer.Precision;
    }

    /// <summary>The value that the graph already calls <paramref name="name"/>.</summary>
    public Value Existing(string name) => new(this, name);

    /// <summary>Appends a node with one output.</summary>
    public Value Op(string type, params ReadOnlySpan<Value> inputs) => Op(type, inputs, []);

    /// <summary>Appends a node with one output and attributes.</summary>
    public Value Op(string type, ReadOnlySpan<Value> inputs, params ReadOnlySpan<AttributeProto> attributes) =>
        Op(type, 1, inputs, attributes)[0];

    /// <summary>Appends a node with <paramref name="outputs"/> outputs and attributes.</summary>
    public Value[] Op(string type, int outputs, ReadOnlySpan<Value> inputs, params ReadOnlySpan<AttributeProto> attributes)
    {
        var node = new NodeProto { OpType = type, Name = Fresh(type) };
        foreach (var input in inputs)
        {
            node.Input.Add(input.Name ?? "");
        }

        // Drops omitted optional inputs at the end of the list, because older operators do not accept them.
        while (node.Input.Count > 0 && node.Input[^1].Length == 0)
        {
            node.Input.RemoveAt(node.Input.Count - 1);
        }

        foreach (var attribute in attributes)
        {
            node.Attribute.Add(attribute);
        }

        for (var i = 0; i < outputs; i++)
        {
            node.Output.Add(outputs == 1 ? node.Name : Fresh(node.Name));
        }

        _graph.Node.Add(node);
        return [.. node.Output.Select(Existing)];
    }

    /// <summary>Joins values along an axis.</summary>
    public Value Concat(long axis, params ReadOnlySpan<Value> parts) =>
        parts is [var only] ? only : Op("Concat", parts, Attributes.Of("axis", axis));

    /// <summary>The type of the constants in formulas: float32, or double if the surrounding values are double.</summary>
    public DataType Precision { get; set; } = DataType.Float;

    /// <summary>A scalar of the current precision. Each distinct value is stored once.</summary>
    public Value Scalar(float value) =>
        Constant(string.Create(CultureInfo.InvariantCulture, $"{Precision} {value:R}"), name =>
            Tensors.OfType(Precision, name, [], [value])
        );

    /// <summary>An int64 list of shape [count]. Each distinct list is stored once.</summary>
    public Value Integers(params long[] values) =>
        Constant($"integers {string.Join(' ', values)}", name => Tensors.Of(name, [values.Length], values));

    /// <summary>An int64 scalar.</summary>
    public Value Integer(long value) =>
        Constant(string.Create(CultureInfo.InvariantCulture, $"integer {value}"), name => Tensors.Of(name, [], [value]));

    /// <summary>Zeros of the current precision. <paramref name="shape"/> is int64 [rank].</summary>
    public Value Zeros(Value shape) => Op("ConstantOfShape", [shape], Attributes.Of("value", Tensors.OfType(Precision, "", [1], [0])));

    /// <summary>A tensor of the current precision. <paramref name="values"/> is in row-major order.</summary>
    public Value Tensor(long[] shape, float[] values)
    {
        var tensor = Tensors.OfType(Precision, Fresh("tensor"), shape, values);
        _graph.Initializer.Add(tensor);
        return Existing(tensor.Name);
    }

    /// <summary>Stores a tensor under its own name, which comes from <see cref="Fresh"/>.</summary>
    public Value Add(TensorProto tensor)
    {
        _graph.Initializer.Add(tensor);
        return Existing(tensor.Name);
    }

    /// <summary>Adds a graph input. Each dimension is a size, or a name if the size is not fixed.</summary>
    public Value Input(string preferredName, DataType type, IEnumerable<object> dimensions)
    {
        var name = Fresh(preferredName);
        _graph.Input.Add(ValueInfo(name, type, dimensions));
        return Existing(name);
    }

    /// <summary>
    /// Makes <paramref name="value"/> a graph output and returns the output's name. A value that no node produces, or that is an output
    /// already, is copied to a name that starts with <paramref name="preferredName"/>.
    /// </summary>
    public string Output(Value value, string preferredName)
    {
        var isFree = MakerOf(value) is not null && _graph.Output.All(output => output.Name != value.Name);
        var name = isFree ? value.Name : Copy(value, preferredName);
        _graph.Output.Add(new ValueInfoProto { Name = name });
        return name;
    }

    /// <summary>The node that produces <paramref name="value"/>, or null if the value is an input or a stored tensor.</summary>
    public NodeProto? MakerOf(Value value) => _graph.Node.LastOrDefault(node => node.Output.Contains(value.Name));

    /// <summary>True if a node reads <paramref name="value"/> or the value is a graph output.</summary>
    public bool IsRead(Value value) =>
        _graph.Node.Any(node => node.Input.Contains(value.Name)) || _graph.Output.Any(output => output.Name == value.Name);

    /// <summary>Returns an unused name: <paramref name="preferredName"/>, with a number if that name is taken.</summary>
    public string Fresh(string preferredName)
    {
        // Continues from the last number, so that thousands of nodes of one kind do not each try all earlier numbers.
        var number = _numbers.GetValueOrDefault(preferredName);
        var name = number == 0 ? preferredName : $"{preferredName}_{number}";
        while (!_names.Add(name))
        {
            name = $"{preferredName}_{++number}";
        }

        _numbers[preferredName] = number;
        return name;
    }

    /// <summary>Describes a value with its dimensions: numbers, or names of open sizes.</summary>
    public static ValueInfoProto ValueInfo(string name, DataType type, IEnumerable<object> dimensions)
    {
        var shape = new TensorShapeProto();
        foreach (var dimension in dimensions)
        {
            shape.Dim.Add(
                dimension switch
                {
                    "" => new TensorShapeProto.Types.Dimension(),
                    string symbol => new() { DimParam = symbol },
                    _ => new() { DimValue = Convert.ToInt64(dimension, CultureInfo.InvariantCulture) },
                }
            );
        }

        var tensor = new TypeProto.Types.Tensor { ElemType = (int)type, Shape = shape };
        return new ValueInfoProto
        {
            Name = name,
            Type = new TypeProto { TensorType = tensor },
        };
    }

    private string Copy(Value value, string preferredName)
    {
        var name = Fresh(preferredName);
        _graph.Node.Add(
            new NodeProto
            {
                OpType = "Identity",
                Name = name,
                Input = { value.Name },
                Output = { name },
            }
        );
        return name;
    }

    private Value Constant(string key, Func<string, TensorProto> make)
    {
        if (!_constants.TryGetValue(key, out var value))
        {
            var tensor = make(Fresh("constant"));
            _graph.Initializer.Add(tensor);
            value = Existing(tensor.Name);
            _constants.Add(key, value);
        }

        return value;
    }
}
