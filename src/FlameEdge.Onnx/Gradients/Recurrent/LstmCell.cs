using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>The gradients of an LSTM: c' = f c + i g, and h' = o tanh(c'). ONNX stores the gates in the order i, o, f, g.</summary>
internal static class LstmCell
{
    public static CellGradients Backward(Direction cell)
    {
        var graph = cell.Graph;
        var sums = cell.FromInputs() + cell.FromStates(cell.Before, 0, 4);
        var i = Gate("Sigmoid", 0);
        var o = Gate("Sigmoid", 1);
        var f = Gate("Sigmoid", 2);
        var g = Gate("Tanh", 3);
        var first = cell.First(6);
        var cells = CellStates(first, f, i * g);
        var tanh = graph.Op("Tanh", cells);
        var slopes = graph.Concat(
            2,
            g * (i * (1 - i)),
            tanh * (o * (1 - o)),
            Direction.Shifted(first, cells) * (f * (1 - f)),
            i * (1 - (g * g))
        );
        var loop = StepLoop.Of(
            [cell.GradientOfLast(1), cell.GradientOfLast(2)],
            [cell.GradientOfStates(), o * (1 - (tanh * tanh)), slopes, f],
            isBackward: true,
            step =>
            {
                var dh = step[0] + step[2];
                var dc = step[1] + (dh * step[3]);
                var gates = dh.Graph.Concat(1, dc, dh, dc, dc) * step[4];
                return [gates.MatMul(cell.R), dc * step[5], gates];
            }
        );
        return new(loop[2], loop[2], loop[..2], () => Direction.SumOfProducts(loop[2], cell.Before));

        Value Gate(string activation, int index) => graph.Op(activation, cell.Gates(sums, 2, index, index + 1));
    }

    // The node gives only the last cell state.
    private static Value CellStates(Value first, Value forget, Value added) =>
        StepLoop.Of([first], [forget, added], isBackward: false, static step =>
        {
            var next = (step[0] * step[1]) + step[2];
            return [next, next];
        })[1];
}
