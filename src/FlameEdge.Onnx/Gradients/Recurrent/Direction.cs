using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>The values of one direction of a recurrent node. Sequences are [steps, batch, …], in the order in which it reads them.</summary>
internal sealed class Direction
{
    private readonly NodeGradient _node;
    private readonly int _index;
    private readonly bool _isReversed;
    private readonly long _width;

    private Direction(NodeGradient node, int index, bool isReversed)
    {
        _node = node;
        _index = index;
        _isReversed = isReversed;
        _width = node.SizesOf(node.Input(2))[1];
        Hidden = node.SizesOf(node.Input(2))[2];
        X = InOrder(node.Input(0));
        W = node.Input(1).At(0, index);
        R = node.Input(2).At(0, index);
        States = InOrder(node.Output().At(1, index));
        Zeros = Graph.Zeros(Graph.Concat(0, X.Size(1), Graph.Integers(Hidden)));
        Before = Shifted(First(5), States);
    }

    public NodeProto Node => _node.Node;

    public GraphWriter Graph => _node.Graph;

    /// <summary>The number of values in a state.</summary>
    public long Hidden { get; }

    /// <summary>The inputs.</summary>
    public Value X { get; }

    /// <summary>The weights of the inputs, [gates × hidden, inputs].</summary>
    public Value W { get; }

    /// <summary>The weights of the state, [gates × hidden, hidden].</summary>
    public Value R { get; }

    /// <summary>The hidden state after each step.</summary>
    public Value States { get; }

    /// <summary>The hidden state before each step.</summary>
    public Value Before { get; }

    /// <summary>The name of an RNN's activation function, in lower case.</summary>
    public string Activation => ActivationsOf(Node).ElementAtOrDefault(_index) ?? "tanh";

    // A state of zeros.
    private Value Zeros { get; }

    /// <summary>The one or two directions of a node.</summary>
    public static IEnumerable<Direction> AllOf(NodeGradient node) =>
        node.Node.Text("direction", "forward") switch
        {
            "bidirectional" => [new(node, 0, isReversed: false), new(node, 1, isReversed: true)],
            var other => [new(node, 0, isReversed: other == "reverse")],
        };

    /// <summary>The activation functions that a node names, in lower case.</summary>
    public static string[] ActivationsOf(NodeProto node) =>
        [.. node.Find("activations")?.Strings.Select(static name => name.ToStringUtf8().ToLowerInvariant()) ?? []];

    /// <summary>The sum of leftᵀ right over all steps and rows.</summary>
    public static Value SumOfProducts(Value left, Value right) =>
        left.Graph.Op("Gemm", [Rows(left), Rows(right)], Attributes.Of("transA", 1));

    /// <summary>The states before each step, from the first state and those after each step.</summary>
    public static Value Shifted(Value first, Value after) => first.Graph.Concat(0, first.Unsqueeze(0), after.Slice(0, 0, -1));

    /// <summary>Turns a sequence from the node's order into that of this direction, or back.</summary>
    public Value InOrder(Value sequence) =>
        _isReversed
            ? Graph.Op("Slice", sequence, Graph.Integers(-1), Graph.Integers(long.MinValue), Graph.Integers(0), Graph.Integers(-1))
            : sequence;

    /// <summary>x Wᵀ with its bias, for all steps.</summary>
    public Value FromInputs() => Biased(X.MatMul(W.Transpose(1, 0)), 0, _width);

    /// <summary>h Rᵀ with its bias, for the gates from <paramref name="first"/> to before <paramref name="end"/>.</summary>
    public Value FromStates(Value states, int first, int end) =>
        Biased(states.MatMul(Gates(R, 0, first, end).Transpose(1, 0)), _width + (first * Hidden), _width + (end * Hidden));

    /// <summary>The gates from <paramref name="first"/> to before <paramref name="end"/> along an axis.</summary>
    public Value Gates(Value all, long axis, int first, int end) => all.Slice(axis, first * Hidden, end * Hidden);

    /// <summary>The first state at an input of the node, or zeros.</summary>
    public Value First(int input) => _node.Has(input) ? _node.Input(input).At(0, _index) : Zeros;

    /// <summary>The gradient of the last state at an output of the node, or zeros.</summary>
    public Value GradientOfLast(int output) =>
        output < Node.Output.Count && _node.GradientOf(output) is { } gradient ? gradient.At(0, _index) : Zeros;

    /// <summary>The gradient that each step's state gets from the nodes that read the sequence.</summary>
    public Value GradientOfStates() => _node.GradientOf(0) is { } gradient ? InOrder(gradient.At(1, _index)) : Graph.Zeros(States.Shape());

    private static Value Rows(Value sequence) => sequence.Graph.Op("Flatten", [sequence], Attributes.Of("axis", 2));

    private Value Biased(Value product, long start, long end) =>
        _node.Has(3) ? product + _node.Input(3).At(0, _index).Slice(0, start, end) : product;
}
