using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients.Recurrent;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>LSTM, GRU and RNN, by backpropagation through time. The size of the graph does not depend on the number of steps.</summary>
/// <remarks>
/// The node itself computes the forward pass. Its output holds the state of every step, so one product gives the gates of all steps again.
/// </remarks>
internal static class RecurrentRules
{
    public static IReadOnlyList<GradientRule> All { get; } =
    [
        new("LSTM", node => Differentiate(node, LstmCell.Backward)) { HasSeveralOutputs = true },
        new("GRU", node => Differentiate(node, GruCell.Backward)) { HasSeveralOutputs = true },
        new("RNN", node => Differentiate(node, PlainCell.Backward)) { HasSeveralOutputs = true },
    ];

    /// <summary>True for LSTM, GRU and RNN.</summary>
    public static bool IsRecurrent(NodeProto node) => node.OpType is "LSTM" or "GRU" or "RNN";

    /// <summary>Why a recurrent node has no gradient; null if it has one.</summary>
    public static string? Obstacle(NodeProto node) =>
        node.Input.ElementAtOrDefault(4) is { Length: > 0 } ? "sequences of different lengths have no gradient"
        : node.Input.ElementAtOrDefault(7) is { Length: > 0 } ? "peepholes have no gradient"
        : node.Find("clip") is not null || node.Int("input_forget", 0) != 0 || node.Int("layout", 0) != 0
            ? "clip, input_forget and layout have no gradient"
        : !HasUsualActivations(node) ? "only sigmoid for gates and tanh have a gradient, and relu in an RNN"
        : null;

    private static bool HasUsualActivations(NodeProto node) =>
        Direction.ActivationsOf(node) is var names
        && node.OpType switch
        {
            "LSTM" => names.Chunk(3).All(static three => three is ["sigmoid", "tanh", "tanh"]),
            "GRU" => names.Chunk(2).All(static two => two is ["sigmoid", "tanh"]),
            _ => names.All(static name => name is "tanh" or "relu"),
        };

    private static void Differentiate(NodeGradient node, Func<Direction, CellGradients> backward)
    {
        if (Obstacle(node.Node) is { } obstacle)
        {
            throw node.Refusal(obstacle);
        }

        if (node.Node.Output[0].Length == 0)
        {
            node.Node.Output[0] = node.Graph.Fresh($"{node.Node.Name}.states");
        }

        var sides = Direction.AllOf(node).Select(direction => (Direction: direction, Cell: backward(direction))).ToList();
        if (node.Wants(0))
        {
            node.Give(
                0,
                sides
                    .Select(static side => side.Direction.InOrder(side.Cell.OfInputs.MatMul(side.Direction.W)))
                    .Aggregate(static (a, b) => a + b)
            );
        }

        GiveStacked(1, static (direction, cell) => Direction.SumOfProducts(cell.OfInputs, direction.X));
        GiveStacked(2, static (_, cell) => cell.OfRecurrentWeights());
        GiveStacked(3, (_, cell) => node.Graph.Concat(0, cell.OfInputs.Sum([0, 1], keep: false), cell.OfStates.Sum([0, 1], keep: false)));
        GiveStacked(5, static (_, cell) => cell.OfFirstStates[0]);
        GiveStacked(6, static (_, cell) => cell.OfFirstStates[1]);

        // These inputs have the direction as their first axis.
        void GiveStacked(int input, Func<Direction, CellGradients, Value> gradient)
        {
            if (node.Wants(input))
            {
                node.Give(input, node.Graph.Concat(0, [.. sides.Select(side => gradient(side.Direction, side.Cell).Unsqueeze(0))]));
            }
        }
    }
}
